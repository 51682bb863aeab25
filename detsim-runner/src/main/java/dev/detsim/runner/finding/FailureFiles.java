package dev.detsim.runner.finding;

import dev.detsim.core.trace.Printed;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.plan.Trial;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files that every reported failure gets, beside its replay script.
 *
 * @param report the full report
 * @param page   the trace viewer
 * @param output what the nodes printed; the tests of a class that failed under the same seed share it
 */
public record FailureFiles(Path report, Path page, Path output) {
    /**
     * Returns the files for a seed, or nothing if there is no directory for them.
     *
     * @param test one of several tests of the subject, or {@link Failure.Again#WHOLE}
     */
    public static Optional<FailureFiles> of(Replays replays, Subject subject, long seed, String test) {
        var part = test.equals(TestRecord.WHOLE) ? "" : "-" + FileNames.hash(test);
        return replays.path(subject, seed).map(base -> new FailureFiles(Path.of(base + part + ".txt"),
                Path.of(base + part + ".html"), Path.of(base + ".log")));
    }

    /**
     * Returns where the files of a failure go. A replay gets names of its own, so that the shrunk report of the build that found the
     * failure stays. A plan that is shrunk is no replay: a search has just found it.
     */
    public static Replays destination(Replays replays, Mode mode, boolean wasShrunk) {
        boolean isReplay = mode instanceof Mode.FixVerification || mode instanceof Mode.SingleSeed
                || (mode instanceof Mode.PlanReplay && !wasShrunk);
        return isReplay ? replays.withSuffix("-replay") : replays;
    }

    /** Returns the file for the plan of a reported seed, or nothing if there is no directory for it. */
    public static Optional<Path> seedPlan(Trial trial, long seed, String test) {
        return of(trial.around().replays(), trial.subject(), seed, test).map(files -> files.plan("seed"));
    }

    /** Returns the file for one of the failure's plans. */
    public Path plan(String name) {
        return Path.of(report.toString().replaceFirst("\\.txt$", "") + "-" + name + ".plan");
    }

    /** Saves what the nodes printed, and returns whether that succeeded. */
    public boolean saveOutput(List<Printed> printed) {
        try (var out = new BufferedOutputStream(Files.newOutputStream(output))) {
            for (var piece : printed) {
                out.write(piece.bytes());
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
