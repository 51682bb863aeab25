package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanResult.Kind;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.WholeFile;
import dev.detsim.runner.jvm.Fingerprints;
import dev.detsim.runner.plan.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the result of a search that found nothing in the build directory, so that the next build can skip that search. An equal trace hash
 * is not enough for that, because a bug can return in code that only a variant reaches. The class path, the system properties and the
 * environment must be the same too.
 */
final class SearchMemory {
    /** The properties that tools set anew for each JVM, or that only select tests and output. */
    private static final Pattern VOLATILE =
            Pattern.compile(
                    "(java\\.class|sun|surefire|org\\.gradle|idea|dev\\.detsim)\\..*|detsim\\.(?!share).*|(it\\.)?test");

    private final Trial trial;
    private final Path planFile;
    private final SavedPlan saved;
    /** The inputs of the search that is running; empty if there is none. */
    private Optional<String> searching = Optional.empty();

    public SearchMemory(Trial trial, Path planFile, SavedPlan saved) {
        this.trial = trial;
        this.planFile = planFile;
        this.saved = saved;
    }

    /** Returns the result of an earlier search with the same inputs, given the plan's run in this build. */
    public Optional<PlanResult> recall(RunResult first) {
        var inputs = inputs(first);
        var known = file().flatMap(SearchMemory::read).flatMap(text -> Stream.of(Kind.values())
                .filter(kind -> text.startsWith(head(inputs, kind))).findFirst()
                .map(kind -> new PlanResult(kind,
                        text.substring(head(inputs, kind).length()) + " (from an earlier build of the same code)",
                        saved.plan(), first)));
        searching = known.isPresent() ? Optional.empty() : Optional.of(inputs);
        return known;
    }

    /** Stores the result of the search that {@link #recall} did not know. */
    public void remember(PlanResult result) {
        searching.filter(_ -> result.kind() != Kind.FAILS).ifPresent(
                inputs -> file().ifPresent(file -> write(file, head(inputs, result.kind()) + result.detail())));
    }

    private String inputs(RunResult first) {
        var system = trial.around().system();
        var properties = system.stringPropertyNames().stream().filter(name -> !VOLATILE.matcher(name).matches())
                .sorted().map(name -> name + "=" + system.getProperty(name)).toList();
        return FileNames.hash(List.of(PlanText.of(saved.plan()), saved.origin(), first.hash(),
                Fingerprints.of(trial.subject().type(), system),
                Fingerprints.ofOtherFiles(trial.subject().type(), system), properties,
                new TreeMap<>(trial.around().environment())).toString());
    }

    private static String head(String inputs, Kind kind) {
        return inputs + " " + kind + "\n";
    }

    private Optional<Path> file() {
        return trial.around().replays().path(trial.subject(), saved.plan().seed())
                .map(base -> Path.of(base + "-" + FileNames.hash(planFile.toString()) + ".search"));
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException notSearchedYet) {
            return Optional.empty();
        }
    }

    private void write(Path file, String text) {
        try {
            WholeFile.write(file, text);
        } catch (IOException e) {
            trial.print("detsim: warning: cannot write [%s], so the next build repeats this search".formatted(file));
        }
    }
}
