package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Sweep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** The known failures of {@code detsim.baseline}. A seed with such a failure counts like one with a failed assumption, so the sweep continues. */
record Baseline(List<Entry> entries) {
    static final Baseline EMPTY = new Baseline(List.of());
    private static final String SEPARATOR = " :: ";

    /** One line of the file: a test method or class, and how it fails. */
    record Entry(String test, StatedFailure symptom) {
        @Override
        public String toString() {
            return test + SEPARATOR + symptom;
        }
    }

    /** Reads a file. Each module of a build has its own working directory, so a relative path is also tried from the directories above it. */
    static Baseline read(Path file) {
        Path found = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve(file)).filter(Files::isRegularFile).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        ("detsim.baseline [%s] is not a file: expected a list of known"
                                + " failures. Create an empty file, and detsim prints the lines to add")
                                .formatted(file)));
        try {
            return parse(EditedText.read(found), found);
        } catch (IOException e) {
            throw new UncheckedIOException("detsim.baseline [" + found + "] cannot be read: " + e, e);
        }
    }

    static Baseline parse(String text, Path file) {
        var entries = new ArrayList<Entry>();
        var lines = text.lines().map(String::strip).toList();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index);
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.split("\\s+::\\s+", 2);
            var symptom = parts.length == 2 ? StatedFailure.read(parts[1]) : Optional.<StatedFailure>empty();
            if (symptom.isEmpty()) {
                throw new IllegalArgumentException(
                        ("line %s of detsim.baseline [%s] is [%s]: expected a test and its failure, as in"
                                + " com.example.StockTest.sells :: java.lang.AssertionError. Correct the line or remove it")
                                .formatted(index + 1, file, EditedText.excerpt(line)));
            }
            entries.add(new Entry(parts[0], symptom.get()));
        }
        return new Baseline(entries.stream().distinct().toList());
    }

    /** Returns the name under which a baseline lists a test: its method, without parameters or the number of an invocation. */
    static String nameOf(Subject subject, String test, Record about) {
        return subject.qualified(test, about).map(Baseline::method).orElse(subject.type().getName());
    }

    static String method(String qualified) {
        return qualified.replaceFirst("(?s)[(\\[].*", "");
    }

    /** Returns a run in which each known failure is replaced by an abort, and counted. */
    RunResult applyTo(Subject subject, RunResult run) {
        if (entries.isEmpty() || run.passed() || LostSeed.is(run) || Sweep.isStuck(run)) {
            return run;
        }
        var counters = new TreeMap<>(run.counters());
        var tests = new LinkedHashMap<>(run.tests());
        tests.replaceAll((id, test) -> new RunResult.Verdict(
                test.failure().map(thrown -> excused(nameOf(subject, id, test.about()), thrown, counters)),
                test.about(),
                test.moment()));
        Throwable whole = run.failure().orElseThrow();
        boolean isOfTest = run.tests().values().stream().flatMap(test -> test.failure().stream())
                .anyMatch(thrown -> Failure.isSame(thrown, whole));
        Optional<Throwable> failure = isOfTest
                ? tests.values().stream().flatMap(test -> test.failure().stream())
                        .filter(thrown -> !(thrown instanceof TestAbortedException)).findFirst()
                : Optional.of(excused(subject.isOrdinary() ? subject.type().getName() : method(subject.qualified()),
                        whole, counters));
        return counters.equals(run.counters()) ? run
                : new RunResult(run.seed(), failure, run.steps(), run.nanos(), run.hash(), run.recording(), counters,
                        run.leftovers(), run.races(), tests, run.missingServers());
    }

    private Throwable excused(String test, Throwable thrown, Map<String, Long> counters) {
        var known = entries.stream().filter(entry -> entry.test.equals(test) && entry.symptom.matches(thrown)).toList();
        known.forEach(entry -> counters.put(CounterNames.KNOWN_FAILURE + entry, 1L));
        return known.isEmpty() ? thrown
                : new TestAbortedException("a known failure from detsim.baseline: " + known.getFirst().symptom);
    }
}
