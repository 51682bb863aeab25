package dev.detsim.runner.plan;

import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The plans that a team keeps beside its tests, each in a text file: of failures that must not come back, and of other runs worth keeping.
 * A plan that passes says so in a line of its own, with the date on which it began to.
 */
public final class Corpus {
    /** The directory whose plans run if {@code detsim.corpus} is not set. Build tools watch it, because it is among the resources. */
    public static final Path DEFAULT = Path.of("src", "test", "resources", "detsim-corpus");

    private static final String ENDING = ".txt";
    private static final Pattern PASSES = Pattern.compile("(?m)^# pass(?:es|ing) since (\\d{4}-\\d\\d-\\d\\d)\\R?");

    private final Path directory;
    /** A plan may run for several tests. Once it has not passed for one of them, no other test marks it as passing. */
    private final Set<Path> notPassing = new HashSet<>();
    /** The plans of this test run's own failures, which other selections of a class need not run again. */
    private final Set<Path> added = new HashSet<>();
    private final Map<Path, PlanHead> heads = new HashMap<>();

    public Corpus(Path directory) {
        this.directory = directory;
    }

    /** Returns the corpus that the option names, or else the default one if its directory exists. */
    public static Optional<Corpus> of(Optional<Path> option) {
        return option.or(() -> Optional.of(DEFAULT).filter(Files::isDirectory)).map(Corpus::new);
    }

    /** Returns a warning if the default corpus has plans that do not run, because this is another one. */
    public Optional<String> hiddenPlans() {
        boolean isHidden = Files.isDirectory(DEFAULT) && !new Corpus(DEFAULT).files().isEmpty()
                && !DEFAULT.toAbsolutePath().equals(directory.toAbsolutePath().normalize());
        return Optional.of("detsim: warning: the plans in %s do not run, because detsim.corpus is [%s]. Move them there"
                .formatted(DEFAULT, directory)).filter(_ -> isHidden);
    }

    /** Throws if a file has the name of the directory. */
    public void checkDirectory() {
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new IllegalArgumentException(
                    "detsim.corpus [%s]: expected a directory for plans, but this is a file; name a directory"
                            .formatted(directory));
        }
    }

    /**
     * Returns the plans for a subject in the order of their names, each with the subject that it runs. The tests that share a world shape its
     * run, so a plan of a plain class runs the selection with which it was saved.
     */
    public Map<Path, Subject> plans(Subject test) {
        var plans = new LinkedHashMap<Path, Subject>();
        heads().filter(plan -> plan.isFor(test) || !added.contains(plan.file()))
                .forEach(plan -> (plan.isFor(test) ? Optional.of(test)
                        : plan.test().filter(_ -> test.isOrdinary()).flatMap(test::overlapping))
                        .ifPresent(subject -> plans.put(plan.file(), subject)));
        return plans;
    }

    Path directory() {
        return directory;
    }

    /** Reads each file only once, because every test asks for the heads of all plans. */
    Stream<PlanHead> heads() {
        return files().stream().filter(file -> !Files.isDirectory(file))
                .map(file -> heads.computeIfAbsent(file, PlanHead::read));
    }

    List<Path> files() {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(ENDING)).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus [%s]: cannot read this directory; check its permissions".formatted(directory),
                    e);
        }
    }

    private static String read(Path plan) {
        try {
            return EditedText.read(plan);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus: cannot read the plan [%s]; check its permissions".formatted(plan), e);
        }
    }

    /** Notes that a plan passes today, or does not. The date since when it does; empty if it does not. */
    public Optional<LocalDate> note(Path plan, boolean passed, LocalDate today) {
        if (!passed) {
            notPassing.add(plan);
        }
        var passes = !notPassing.contains(plan);
        var text = read(plan);
        var since = PASSES.matcher(text).results().findFirst().map(line -> LocalDate.parse(line.group(1)));
        if (passes && since.isEmpty()) {
            replace(plan, "# passing since " + today + "\n" + text);
        } else if (!passes && since.isPresent()) {
            replace(plan, PASSES.matcher(text).replaceFirst(""));
        }
        return passes ? since.or(() -> Optional.of(today)) : Optional.empty();
    }

    /** A directory that cannot be written, as in some builds, keeps its dates. */
    private static void replace(Path plan, String text) {
        if (Files.isWritable(plan) && Files.isWritable(plan.toAbsolutePath().getParent())) {
            write(plan, text);
        }
    }

    /** Another JVM may read it at the same time. */
    private static void write(Path plan, String text) {
        var whole = plan.toAbsolutePath();
        try {
            Files.createDirectories(whole.getParent());
            WholeFile.write(whole, text);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus: cannot write the plan [%s]; check the permissions and the free space of its directory"
                            .formatted(plan),
                    e);
        }
    }

    /**
     * Adds the plan of a test's failure. Never overwrites another plan.
     *
     * @return the new file; empty if the corpus already has this plan
     */
    public Optional<Path> add(Subject subject, String test, long seed, String headline, String plan) {
        var text = text(subject, headline, plan);
        var stem = stem(subject, test, seed);
        if (heads().filter(head -> head.isFor(subject)).map(PlanHead::file)
                .filter(file -> file.getFileName().toString().startsWith(stem))
                .anyMatch(file -> isSamePlan(read(file), text))) {
            return Optional.empty();
        }
        var file = unusedFile(stem);
        write(file, text);
        added.add(file);
        return Optional.of(file);
    }

    /** Returns the text of a plan's file. */
    public static String text(Subject subject, String headline, String plan) {
        return "# %s\n%s%s".formatted(headline.lines().findFirst().orElse(""),
                subject.isOverloaded() ? "# overload " + subject.id() + "\n" : "", plan);
    }

    /** Returns a file for the plan of a test's seed that does not exist yet. */
    public Path fileFor(Subject subject, String test, long seed) {
        return unusedFile(stem(subject, test, seed));
    }

    private static String stem(Subject subject, String test, long seed) {
        return FileNames.of(subject, test) + "-" + seed;
    }

    /** Removes a plan that {@link #add} has written. */
    public void remove(Path plan) {
        heads.remove(plan);
        try {
            Files.deleteIfExists(plan);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus: cannot delete the plan [%s]; check the permissions of its directory"
                            .formatted(plan),
                    e);
        }
    }

    /** Compares the parsed plans, so that comments, older keywords and the wording of the failure make no difference. */
    private static boolean isSamePlan(String kept, String added) {
        try {
            return PlanText.parse(kept).stating(Optional.empty())
                    .equals(PlanText.parse(added).stating(Optional.empty()));
        } catch (IllegalArgumentException malformed) {
            // The run of the corpus reports a malformed plan. A single seed skips that run.
            return false;
        }
    }

    /** Ignores case, because a corpus is also checked out on file systems that do. */
    private Path unusedFile(String stem) {
        var taken = files().stream().map(file -> file.getFileName().toString()).toList();
        return IntStream.iterate(1, n -> n + 1).mapToObj(n -> stem + (n == 1 ? "" : "." + n) + ENDING)
                .filter(file -> taken.stream().noneMatch(file::equalsIgnoreCase)).map(directory::resolve).findFirst()
                .orElseThrow();
    }
}
