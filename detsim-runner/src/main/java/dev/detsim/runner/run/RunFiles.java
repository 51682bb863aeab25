package dev.detsim.runner.run;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.runner.common.ClassFiles;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.plan.WatchedFields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/**
 * The files that tell of one run, of the failing seed or of the only one, and one for all runs; and what else is recorded of that run.
 *
 * @param events gets all of its events
 * @param plan   gets its plan
 * @param disks  a directory that gets what its nodes have written
 * @param output gets what nodes print under all seeds of a sweep
 * @param watch  fields whose writes are recorded
 */
public record RunFiles(Optional<String> events, Optional<String> plan, Optional<String> disks, Optional<String> output,
        Watch watch) {
    /** Returns the files that the options name. Throws if {@code detsim.watch} names a field that the test cannot see. */
    public static RunFiles of(Trial trial) {
        var loader = trial.subject().type().getClassLoader();
        var told = trial.settings().output().watch()
                .map(names -> new WatchedFields(new ClassFiles(loader)).named(names)).orElse(List.of());
        var files = trial.settings().files();
        return new RunFiles(absolute(files.events()), absolute(files.plan()), absolute(files.disks()),
                absolute(files.output()), new Watch(told, List.of()));
    }

    /** These, and the last writes to some fields. */
    public RunFiles keeping(List<String> fields) {
        return new RunFiles(events, plan, disks, output, new Watch(watch.told(), fields));
    }

    private static Optional<String> absolute(Optional<Path> path) {
        return path.map(file -> file.toAbsolutePath().toString());
    }

    /**
     * What an earlier build has left there is not taken for this one's, and a name that cannot be used is said at once. What another JVM
     * of this build has found stays.
     */
    public static void makeAnew(Settings.OutputFiles files, Build build) {
        empty(Knob.EVENTS, files.events(), build);
        empty(Knob.PLAN_TO, files.plan(), build);
        empty(Knob.STEPS_TO, files.steps(), build);
        empty(Knob.OUTPUT_TO, files.output(), build);
        files.disks().map(Path::toString).ifPresent(RunFiles::makeDirectory);
    }

    private static void empty(Knob option, Optional<Path> path, Build build) {
        path.filter(file -> !build.hasWritten(file)).ifPresent(file -> write(option, file.toString(), ""));
    }

    /** Appends text to the file of {@code detsim.stepsTo}. */
    public static void addSteps(Path file, String steps) {
        write(Knob.STEPS_TO, file.toString(), steps, StandardOpenOption.APPEND);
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
            Files.writeString(Path.of(file), knob == Knob.PLAN_TO ? text : Secrets.mask(text), how);
        } catch (IOException e) {
            throw new UncheckedIOException(knob.key() + " [" + file
                    + "]: expected a writable file. Create its directory, or choose another path", e);
        }
    }

    /** A run that is recorded for these files only. */
    public RunOptions of(RunOptions options) {
        if (events.isEmpty() && watch.told().isEmpty()) {
            return plannedTo(options);
        }
        return plannedTo(recorded(options, events.isPresent() ? 0 : Long.MAX_VALUE));
    }

    /** A run that is recorded for a report, too, with the places of all switches from a step on; a file of events gets all places. */
    public RunOptions reported(RunOptions options, long placesFrom) {
        return plannedTo(recorded(options, events.isPresent() ? 0 : placesFrom));
    }

    /** These without the directory, which can be written once only. */
    public RunFiles withoutDisks() {
        return new RunFiles(events, plan, Optional.empty(), output, watch);
    }

    /** Returns a copy for a further failure, which must not overwrite the files of the first. */
    public RunFiles onlyOutput() {
        return new RunFiles(Optional.empty(), Optional.empty(), Optional.empty(), output, watch);
    }

    /** The plan is replaced by that of a shorter run. */
    public void replacePlan(String shorter) {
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
