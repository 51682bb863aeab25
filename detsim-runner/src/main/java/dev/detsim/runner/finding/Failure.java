package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/**
 * A failing seed.
 *
 * @param test   the simulation
 * @param first  how it failed in the sweep
 * @param others further failing seeds of the sweep
 * @param date   when its world has begun, if that may matter to it
 */
public record Failure(Subject test, RunResult first, List<RunResult> others,
        Optional<Instant> date) {

    /** Returns a failing run of a trial, given the other failing seeds that its report mentions. */
    public static Failure of(Trial trial, RunResult run, List<RunResult> others) {
        var date = trial.plan().options(run.seed()).plan().date();
        return new Failure(trial.subject(), run, others,
                Optional.of(date).filter(_ -> run.recording().dated() || LostSeed.is(run)));
    }

    public boolean isLost() {
        return LostSeed.is(first);
    }

    /** Which test failed under which seed and why, in one line. */
    public static String inBrief(Subject test, RunResult result) {
        return Plain.text("%s: seed %d %s: %s".formatted(test.spoken(), result.seed(), verb(result), headline(result)));
    }

    public static String verb(RunResult result) {
        Long episode = result.counters().get(CounterNames.UNFINISHED_EPISODE);
        return LostSeed.is(result) ? "was lost" : episode == null ? "failed" : "failed in episode " + episode;
    }

    /** What failed, in one line: the first of a message, and those after it as far as they belong to one sentence. */
    public static String headline(RunResult result) {
        return new FailureMessage(result).headline();
    }

    /** Returns the lines that follow the {@link #headline} on a console. */
    public static List<String> firstLines(Subject test, RunResult result) {
        return Stream.concat(causes(result), new FailureMessage(result).brief(OwnFrames.of(test)).stream()).toList();
    }

    /** Returns an indented line for each reason why a server was out of service at the failure. */
    public static Stream<String> causes(RunResult result) {
        return SymptomText.causes(result).map("  cause in a server: "::concat);
    }

    /** Returns the error for a run that has failed, and has passed when it was repeated. */
    public static AssertionFailedError notReplayed(String run, String headline) {
        return new AssertionFailedError(
                ("%s failed, but not when it was replayed: %s. The failure is real. The difference is a bug in detsim,"
                        + " unless your code leaves the simulation. Run with -Ddetsim.check=all to find the source of nondeterminism.")
                        .formatted(run, headline));
    }

    /** Where the user's code failed, the innermost frame first. */
    public static List<StackTraceElement> places(Throwable thrown) {
        return FailureKind.of(thrown).isHang() ? List.of() : Frames.ofProgram(thrown).toList();
    }
}
