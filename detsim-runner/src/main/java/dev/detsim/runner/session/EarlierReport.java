package dev.detsim.runner.session;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.jvm.launch.ProofLedger.Entry;
import dev.detsim.runner.jvm.launch.ProofLedger.State;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.search.Before;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The file of {@code detsim.prove}: a report that {@code detsim.report} has written before a change. */
public final class EarlierReport {
    private static final int MOST_NAMED = 5;
    private static final String NOT_RUN =
            "it was not selected, was skipped, or ran without simulation. Select it, and check detsim.skip and detsim.all";
    private static final String NEEDS_ALL =
            "this build does not simulate plain tests. For a plain test, add -Ddetsim.all=true; otherwise, select it";

    private final List<Map<String, Object>> tests;
    private final String file;
    private final String module;
    private boolean isUsed;

    /** Reads a report for the tests of one module. Refuses a report that is unfinished, or has no failing seed in any module. */
    public EarlierReport(String file, String module) {
        this.file = file;
        this.module = module;
        tests = read();
        var unfinished = tests.stream().filter(ReportFile::isUnfinished).toList();
        if (!unfinished.isEmpty()) {
            throw new IllegalArgumentException(
                    """
                            detsim.prove [%s]: expected the report of a finished sweep, but it is unfinished for %s. Run \
                            these tests to completion with detsim.report on the code before the fix, then verify with the \
                            new report."""
                            .formatted(file, names(unfinished)));
        }
        if (failing().isEmpty()) {
            throw new IllegalArgumentException(
                    """
                            detsim.prove [%s]: expected a report with a failing seed, but it has none, so there is no fix \
                            to verify. Use the report of a sweep that failed, or run without detsim.prove."""
                            .formatted(file));
        }
    }

    private List<Map<String, Object>> read() {
        EditedText.checkSize(Path.of(file), Path.of(file).toFile().length());
        try {
            return ReportFile.read(Files.readString(Path.of(file)));
        } catch (NoSuchFileException e) {
            throw new UncheckedIOException(
                    """
                            detsim.prove [%s]: expected a report written by detsim.report, but %s does not exist. Check \
                            the path, or first run the unfixed code with detsim.report."""
                            .formatted(file, Path.of(file).toAbsolutePath()),
                    e);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.prove [%s]: expected a readable file. Check the path and its permissions.".formatted(file),
                    e);
        } catch (IllegalArgumentException e) {
            throw mistake(e);
        }
    }

    private IllegalArgumentException mistake(RuntimeException cause) {
        return new IllegalArgumentException("""
                detsim.prove [%s]: expected a report written by detsim.report, but the file is invalid (%s). Run \
                the unfixed code with detsim.report to write a new one."""
                .formatted(file, cause.getMessage()), cause);
    }

    /** Returns how some tests have failed. The predicate gets the names of a subject and of its failed test. */
    public List<Before> of(BiPredicate<String, String> isWanted) {
        var found =
                tests.stream().filter(test -> module.equals(test.get("module")) && "failed".equals(test.get("verdict")))
                        .filter(test -> isWanted.test(String.valueOf(test.get("subject")),
                                String.valueOf(test.get("test"))))
                        .collect(Collectors.groupingBy(test -> String.valueOf(test.get("subject")), LinkedHashMap::new,
                                Collectors.toList()))
                        .values().stream().map(this::parse).toList();
        isUsed |= !found.isEmpty();
        return found;
    }

    /** Returns a warning if {@link #of} has not found a failing seed for any subject, for example because a test was renamed. */
    public Optional<String> unused() {
        return isUsed ? Optional.empty()
                : Optional
                        .of("""
                                detsim: detsim.prove [%s]: no fix was verified here, because none of the tests that ran has a failing seed in that report; \
                                it has failing seeds for %s"""
                                .formatted(file, names(failing())));
    }

    /**
     * Returns an entry of the ledger for each failed test.
     *
     * @param missing returns what the class path lacks for the name of a subject
     */
    public List<Entry> entries(Function<String, Optional<String>> missing, boolean simulatesPlainTests) {
        return failing().stream().filter(test -> "failed".equals(test.get("verdict"))).map(test -> {
            String other = String.valueOf(test.get("module"));
            String name = String.valueOf(test.get("test"));
            if (!module.equals(other)) {
                return new Entry(hasModule(other) ? State.ELSEWHERE : State.MISSING, other, name,
                        "its module [%s] has not run. Run the build in the same directory as before, with that module"
                                .formatted(other));
            }
            return missing.apply(String.valueOf(test.get("subject")))
                    .map(why -> new Entry(State.MISSING, module, name,
                            why + ". If you have renamed the test, rename it in the report too"))
                    .orElseGet(() -> new Entry(State.PRESENT, module, name,
                            !simulatesPlainTests && simulatedPlainTests(test) ? NEEDS_ALL : NOT_RUN));
        }).toList();
    }

    private boolean hasModule(String other) {
        var root = Path.of("").toAbsolutePath().resolve(Path.of(module).relativize(Path.of(".")));
        return Files.isDirectory(root.resolve(other).normalize());
    }

    private static boolean simulatedPlainTests(Map<String, Object> test) {
        return test.get("knobs") instanceof Map<?, ?> options && Knobs
                .read(new KnobSource(name -> Optional.ofNullable(options.get(name)).map(Object::toString), Set.of(),
                        Map.of()))
                .isForOrdinaryTests();
    }

    private List<Map<String, Object>> failing() {
        return tests.stream().filter(test -> parse(List.of(test)).hasRuns()).toList();
    }

    private Before parse(List<Map<String, Object>> entries) {
        try {
            return Before.of(entries);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException e) {
            throw mistake(e);
        }
    }

    private static String names(List<Map<String, Object>> entries) {
        var names = entries.stream().map(test -> "%s in module [%s]".formatted(test.get("subject"), test.get("module")))
                .distinct().toList();
        return names.stream().limit(MOST_NAMED)
                .collect(Collectors.joining(", ", "", names.size() > MOST_NAMED ? ", …" : ""));
    }
}
