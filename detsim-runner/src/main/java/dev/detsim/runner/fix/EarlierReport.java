package dev.detsim.runner.fix;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.report.ReportFile;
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
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The file of {@code detsim.prove}: a report that {@code detsim.report} has written before a change. */
public final class EarlierReport {
    private static final int MOST_NAMED = 5;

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

    /** Returns empty for a missing or invalid report. A module without simulated tests has none, and any other has already failed for it. */
    public static Optional<EarlierReport> tryRead(Path file, String module) {
        try {
            return Optional.of(new EarlierReport(file.toString(), module));
        } catch (IllegalArgumentException | UncheckedIOException unusable) {
            return Optional.empty();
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

    /** Throws if nothing was verified because the failures are those of plain tests. Call it only if no plain test is simulated. */
    public void checkNeedsNoPlainTests(Predicate<String> isPlain) {
        var plain = failing().stream()
                .filter(test -> module.equals(test.get("module")) && test.get("knobs") instanceof Map<?, ?> options
                        && (options.containsKey(Knob.ALL.key()) || options.containsKey(Knob.HUNT.key()))
                        && isPlain.test(String.valueOf(test.get("subject"))))
                .toList();
        if (!isUsed && !plain.isEmpty()) {
            throw new IllegalArgumentException(
                    ("detsim.prove [%s] has failures of plain JUnit tests, but this build simulates none: expected"
                            + " detsim.all. Add -Ddetsim.all=true to verify the fix for %s")
                            .formatted(file, names(plain)));
        }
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
