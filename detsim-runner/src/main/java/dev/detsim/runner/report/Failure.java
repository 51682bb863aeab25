package dev.detsim.runner.report;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.compare.Divergence;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.verdict.TestRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/**
 * A failing seed.
 *
 * @param test   the simulation
 * @param first  how it failed in the sweep
 * @param again  how it ended when it was run again, recorded
 * @param others further failing seeds of the sweep
 * @param date   when its world has begun, if that may matter to it
 */
public record Failure(Subject test, RunResult first, Again again, List<RunResult> others,
        Optional<Instant> date) {
    /** One that another date does not change. */
    public Failure(Subject test, RunResult first, Again again, List<RunResult> others) {
        this(test, first, again, others, Optional.empty());
    }

    /**
     * The second run of a failing seed.
     *
     * @param run        how it ended; empty if it could not be run again
     * @param remark     what kept it from being run in a fresh JVM; empty if nothing did
     * @param divergence where it parted from the first run, if that was found
     * @param reductions what it takes to fail like that, as far as that was looked for, by the names of the tests of the subject; under
     *                   {@link #WHOLE} for one that has none
     * @param third      if it took another course, a run in the first one's JVM that did not
     * @param analysis   the detailed runs, and whether shrinking was attempted
     */
    public record Again(Optional<RunResult> run, Optional<String> remark, Optional<Divergence> divergence,
            Map<String, Reduction> reductions, Optional<RunResult> third, Analysis analysis) {
        /** What is no name of a test. */
        public static final String WHOLE = TestRecord.WHOLE;

        /** In a fresh JVM. */
        public static Again inFreshJvm(RunResult run, Optional<Divergence> divergence) {
            return new Again(Optional.of(run), Optional.empty(), divergence, Map.of(), Optional.empty(), Analysis.NONE);
        }

        /** In the same JVM as before, since there was no fresh one. */
        public static Again here(RunResult run, String remark) {
            return new Again(Optional.of(run), Optional.of(remark), Optional.empty(), Map.of(), Optional.empty(),
                    Analysis.NONE);
        }

        /** The same as one test of the subject saw it. */
        public Again of(String test) {
            return new Again(run.map(result -> result.of(test)), remark, divergence,
                    Optional.ofNullable(reductions.get(test)).map(less -> Map.of(WHOLE, less)).orElse(Map.of()),
                    third.map(result -> result.of(test)), analysis.of(test));
        }

        /** What the failure takes that is reported. */
        public Optional<Reduction> reduction() {
            return Optional.ofNullable(reductions.get(WHOLE));
        }

        /** Returns a copy with the first difference from the first run. */
        public Again differing(Optional<Divergence> found) {
            return new Again(run, remark, found, reductions, third, analysis);
        }

        /** The same, with what it takes to fail like that. */
        public Again taking(Map<String, Reduction> found, Analysis details) {
            return new Again(run, remark, divergence, found, third, details);
        }

        /** The same, with a run in the first one's JVM that took its course, if there is one. */
        public Again failing(Optional<RunResult> here) {
            return new Again(run, remark, divergence, reductions, here, analysis);
        }

        /** Nowhere. */
        public static Again never(String remark) {
            return new Again(Optional.empty(), Optional.of(remark), Optional.empty(), Map.of(), Optional.empty(),
                    Analysis.NONE);
        }
    }

    /** Whether the second run, if there was one, took the same course as the first. */
    public boolean isDeterministic() {
        return again.run().map(first::isSameAs).orElse(true);
    }

    /** The run that is described: one that failed as the first did, and was recorded if there is such a one. */
    RunResult shown() {
        return (isDeterministic() ? again.run() : again.third()).orElse(first);
    }

    /** Returns the class of the failure, if experiments have found it. */
    public Optional<Diagnosis> diagnosis() {
        return Optional.ofNullable(again.analysis().diagnoses().get(Again.WHOLE))
                .or(() -> test.orderDependence().map(Diagnosis.Category.TEST_ORDER::with))
                .filter(found -> isDeterministic() || found.category().needsNoTrigger())
                .map(found -> found.category().needsNoTrigger() ? found : found.after(test.before()));
    }

    /** Returns the result of shrinking. */
    Optional<Reduction> reduction() {
        return again.reduction().filter(_ -> isDeterministic()).map(minimal -> minimal.including(
                again.analysis().run().map(detailed -> detailed.run().recording().evidence().suspects())
                        .orElse(List.of())));
    }

    /** Returns the run whose events the report shows: the minimal one if there is one, recorded in as much detail as possible. */
    RunResult toldRun() {
        return again.analysis().run().map(Analysis.DetailedRun::run).or(() -> reduction().map(Reduction::run))
                .orElseGet(this::shown);
    }

    /** Returns the recording of that run. */
    Recording told() {
        return toldRun().recording();
    }

    boolean isLost() {
        return LostSeed.is(first);
    }

    /** Which test failed under which seed and why, in one line. */
    public static String inBrief(Subject test, RunResult result) {
        return Plain.text("%s: seed %d %s: %s".formatted(test.spoken(), result.seed(), verb(result), headline(result)));
    }

    static String verb(RunResult result) {
        Long episode = result.counters().get(CounterNames.UNFINISHED_EPISODE);
        return LostSeed.is(result) ? "was lost" : episode == null ? "failed" : "failed in episode " + episode;
    }

    /** What failed, in one line: the first of a message, and those after it as far as they belong to one sentence. */
    public static String headline(RunResult result) {
        return new FailureMessage(result).headline();
    }

    /** Returns the lines about threads that could not be stopped, except a thread whose stack is in the message. */
    List<String> leftovers() {
        var message = new FailureMessage(shown()).text();
        return shown().leftovers().stream().filter(left -> !message.contains(left.state()))
                .flatMap(left -> (Plain.name(left.thread()) + ": " + left.state()).lines()).toList();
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
