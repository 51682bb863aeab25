package dev.detsim.junit.engine;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.field.ClassFiles;
import dev.detsim.runner.field.WatchedFields;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.order.OrderTest;
import dev.detsim.runner.report.TestReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that tell of one run, of the failing seed or of the only one, and one for all runs; and what else is recorded of that run.
 *
 * @param events gets all of its events
 * @param plan   gets its plan
 * @param disks  a directory that gets what its nodes have written
 * @param output gets what nodes print under all seeds of a sweep
 * @param watch  fields whose writes are recorded
 */
record RunFiles(Optional<String> events, Optional<String> plan, Optional<String> disks, Optional<String> output,
        Watch watch) {
    /** Those that knobs name; the fields are those of classes that the test finds. */
    static RunFiles of(Knobs knobs, Class<?> test) {
        var told = knobs.text(Knob.WATCH)
                .map(names -> new WatchedFields(new ClassFiles(test.getClassLoader())).named(names)).orElse(List.of());
        return new RunFiles(absolute(knobs, Knob.EVENTS), absolute(knobs, Knob.PLAN_TO),
                absolute(knobs, Knob.DISKS_TO), absolute(knobs, Knob.OUTPUT_TO), new Watch(told, List.of()));
    }

    /** These, and the last writes to some fields. */
    RunFiles keeping(List<String> fields) {
        return new RunFiles(events, plan, disks, output, new Watch(watch.told(), fields));
    }

    private static Optional<String> absolute(Knobs knobs, Knob knob) {
        return knobs.text(knob).map(file -> Path.of(file).toAbsolutePath().toString());
    }

    /**
     * What an earlier build has left there is not taken for this one's, and a name that cannot be used is said at once. What another JVM
     * of this build has found stays.
     */
    static void makeAnew(Knobs knobs, Build build) {
        Stream.of(Knob.EVENTS, Knob.PLAN_TO, Knob.STEPS_TO, Knob.OUTPUT_TO).forEach(knob -> knobs.text(knob)
                .filter(file -> !build.hasWritten(Path.of(file))).ifPresent(file -> write(knob, file, "")));
        knobs.text(Knob.DISKS_TO).ifPresent(RunFiles::makeDirectory);
    }

    /** Adds the steps to the failures of these tests to the file for them, if there is to be one, and leaves ordinary tests beside it. */
    static void addSteps(Knobs knobs, Class<?> type, List<TestReport> tests) {
        knobs.text(Knob.STEPS_TO).ifPresent(file -> write(Knob.STEPS_TO, file,
                tests.stream().flatMap(test -> test.issue().stream().map(steps -> steps + ordinary(file, type, test)))
                        .collect(Collectors.joining("\n")),
                StandardOpenOption.APPEND));
    }

    private static String ordinary(String file, Class<?> type, TestReport test) {
        var before = Lifecycle.of(type).before().stream().map(Method::getName).toList();
        return OrderTest.write(type, before, test, Path.of(file)).map(written -> """
                `%s` is a plain JUnit test that reproduces the failure without detsim.

                """.formatted(written.getFileName())).orElse("");
    }

    private static void makeDirectory(String directory) {
        try {
            Files.createDirectory(Path.of(directory));
        } catch (IOException e) {
            throw new UncheckedIOException(Knob.DISKS_TO.key() + " [" + directory
                    + "]: expected a new directory inside an existing one. Delete it, or choose another name", e);
        }
    }

    private static void write(Knob knob, String file, String text, OpenOption... how) {
        try {
            Files.writeString(Path.of(file), text, how);
        } catch (IOException e) {
            throw new UncheckedIOException(knob.key() + " [" + file
                    + "]: expected a writable file. Create its directory, or choose another path", e);
        }
    }

    /** A run that is recorded for these files only. */
    RunOptions of(RunOptions options) {
        if (events.isEmpty() && watch.told().isEmpty()) {
            return plannedTo(options);
        }
        return plannedTo(recorded(options, events.isPresent() ? 0 : Long.MAX_VALUE));
    }

    /** A run that is recorded for a report, too, with the places of all switches from a step on; a file of events gets all places. */
    RunOptions reported(RunOptions options, long placesFrom) {
        return plannedTo(recorded(options, events.isPresent() ? 0 : placesFrom));
    }

    /** These without the directory, which can be written once only. */
    RunFiles withoutDisks() {
        return new RunFiles(events, plan, Optional.empty(), output, watch);
    }

    /** The plan is replaced by that of a shorter run. */
    void replacePlan(String shorter) {
        plan.ifPresent(file -> write(Knob.PLAN_TO, file, shorter));
    }

    private RunOptions recorded(RunOptions options, long placesFrom) {
        return options.recorded(new RecordingPlan(placesFrom, events, watch));
    }

    private RunOptions plannedTo(RunOptions options) {
        RunOptions planned = plan.map(options::planWrittenTo).orElse(options);
        return disks.map(planned::disksWrittenTo).orElse(planned);
    }
}
