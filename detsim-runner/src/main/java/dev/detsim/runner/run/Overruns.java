package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.CutOff;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.sweep.FailureKind;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.opentest4j.TestAbortedException;

/**
 * The rules for a run that outlasts its share of a budget: when it is cut off, and what remains of its result.
 *
 * <p>A seed, a case, a schedule or a variant of a saved plan is cut off 10 s after the time of its check has run out, also in a forked JVM. It first gets three
 * times as long as the test's first seeds took. An experiment is cut off at once. The first seeds, the runs that a check makes even without
 * time, those of the determinism check and of the race detector, the control run of a baseline, and the start of a JVM always finish.
 */
public final class Overruns {
    /** The real time by which a run may exceed its deadline. */
    static final Duration OVERRUN = Duration.ofSeconds(10);
    /** A run gets at least this multiple of a usual run's time, so that a slow test can finish its last one. */
    private static final int USUAL_RUNS = 3;
    private static final int SMALLEST_PART = 20;
    private static final int LARGEST_PART = 3;

    /** A case for an oracle is cut off after this real time, or after a multiple of the time that its test needs without an error. */
    private static final Duration LEAST_TIME_OF_CASE = Duration.ofSeconds(5);
    private static final int CASE_FACTOR = 5;
    /** The further real time of a case in which a service has to catch up. */
    private static final Duration TIME_TO_CATCH_UP = Duration.ofSeconds(20);
    /** A run that lists the calls of a class or of a test gets one of so many parts of the remaining budget. */
    private static final int CLASS_SHARES = 8;
    private static final int TEST_SHARES = 24;

    private Overruns() {
    }

    /** Returns the options of a run that starts now, given the real time of a usual run. */
    public static RunOptions limited(RunOptions options, Deadline deadline, Duration usual) {
        if (!deadline.isSet()) {
            return options;
        }
        var real =
                Collections.max(List.of(OVERRUN, deadline.remaining().plus(OVERRUN), usual.multipliedBy(USUAL_RUNS)));
        return after(options, real);
    }

    /** Does the same for a run that may take only a part of the whole time: a twentieth, or up to a third if usual runs need that. */
    static RunOptions limitedToPart(RunOptions options, Deadline deadline, Duration usual) {
        if (!deadline.isSet()) {
            return options;
        }
        long whole = deadline.length().toNanos();
        var part =
                Duration.ofNanos(Math.clamp(USUAL_RUNS * usual.toNanos(), whole / SMALLEST_PART, whole / LARGEST_PART));
        var real = Collections.min(List.of(part, deadline.remaining().plus(OVERRUN)));
        return after(options, Collections.max(List.of(OVERRUN, real)));
    }

    /** Returns the options of a case for an oracle. It is limited even without a budget, because an injected error can start an endless loop. */
    public static RunOptions limitedCase(RunOptions options, Duration usual, boolean catchesUp) {
        return after(options, Collections.max(List.of(LEAST_TIME_OF_CASE, usual.multipliedBy(CASE_FACTOR)))
                .plus(catchesUp ? TIME_TO_CATCH_UP : Duration.ZERO));
    }

    /** Returns the options of a run that lists calls, so that a slow test cannot use up the time of all others. It gets at least {@code warmUp}. */
    public static RunOptions limitedListing(RunOptions options, Deadline deadline, Duration warmUp, boolean isOfClass) {
        return !deadline.isSet() ? options : after(options,
                Collections.max(List.of(OVERRUN, warmUp, deadline.share(isOfClass ? CLASS_SHARES : TEST_SHARES))));
    }

    /** A person may hold a run in a debugger. */
    private static RunOptions after(RunOptions options, Duration real) {
        return Worlds.isDebugged() ? options : options.cutOffAfter(new CutOff(Deadline.NONE.remaining(), real));
    }

    /** Returns the name and the stack of the busiest thread, if a cut-off has ended the run. */
    static Optional<String> busiestThread(RunResult run) {
        return run.failure().filter(_ -> run.status() == RunStatus.CUT_OFF && Sweep.isStuck(run))
                .map(RemoteThrowable::messageOf);
    }

    /**
     * Returns the run with an abort in place of the error that has cut it off, and without the threads that this has left behind. The failures
     * of its earlier tests remain. A run that has ended by itself without a failure loses the status {@link RunStatus#CUT_OFF}.
     */
    public static RunResult withoutVerdict(RunResult run) {
        if (run.status() != RunStatus.CUT_OFF || (Tally.hasFailed(run) && !Sweep.isStuck(run))) {
            return run;
        } else if (!Sweep.isStuck(run)) {
            return run.withStatus(RunStatus.ENDED);
        }
        Optional<Throwable> abort = Optional.of(new TestAbortedException("the run was cut off by detsim.budget"));
        var tests = new LinkedHashMap<>(run.tests());
        tests.replaceAll((_, test) -> test.failure().filter(own -> FailureKind.of(own) == FailureKind.STUCK).isEmpty()
                ? test : new RunResult.Verdict(abort, test.about(), test.moment()));
        return new RunResult(run.seed(), abort, run.steps(), run.nanos(), run.hash(), run.recording(), run.counters(),
                List.of(), run.races(), tests, run.missingServers(), run.status());
    }
}
