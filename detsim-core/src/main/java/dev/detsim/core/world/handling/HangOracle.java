package dev.detsim.core.world.handling;

import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Finds a thread of the test that waits forever in the main code, or for a future. If a peer is silent, waiting is right for a call without any
 * timeout, so it counts only in a call that has had one. Use this class in real mode.
 */
final class HangOracle {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    /** The longest delay of a late reply, for which a case has time. */
    private static final long LATEST = 120 * SECOND;

    private final MainCode code;
    /** The longest timeout in each call of a test, by the lines of the test. */
    private final Map<List<StackTraceElement>, Long> timeouts = new LinkedHashMap<>();
    private final Map<Integer, OwnStack> starters = new HashMap<>(); // never iterated

    HangOracle(MainCode code) {
        this.code = code;
    }

    /** Notes a wait with a timeout. */
    void hasTimeout(OwnStack stack, long nanos) {
        if (stack.isOfMain()) {
            timeouts.merge(stack.callers(), nanos, Math::max);
        }
    }

    /** Notes the stack that starts a thread. */
    void starts(OwnStack starter, SimThread started) {
        if (starter.isOfMain()) {
            starters.put(started.number, starter);
        }
    }

    /** Notes the timeout of a socket. A call can leave its connection attempts to threads that it starts. */
    void hasSocketTimeout(SimThread thread, long nanos) {
        OwnStack stack = code.here();
        hasTimeout(stack.callers().isEmpty() ? starters.getOrDefault(thread.number, stack) : stack, nanos);
    }

    /** Returns a delay that is longer than the timeouts so far. */
    long lateness() {
        return SECOND + timeouts.values().stream().filter(nanos -> nanos < LATEST).reduce(SECOND, Math::max);
    }

    /** Judges a thread that still waits at the end of a run. {@code isTold} tells whether the test has got the error. */
    void judge(SimThread thread, ErrorPath error, boolean isTold, Verdicts verdicts) {
        OwnStack waiting = thread.deadline() == Long.MAX_VALUE ? code.of(thread) : null;
        if (waiting == null || !waiting.isDriver()) {
            return;
        }
        String wait = "the test waits forever in " + waiting.jdkCall() + " at ";
        if (error.planned.error().isDelay()) {
            Long timeout = timeouts.get(waiting.callers());
            if (waiting.isOfMain() && timeout != null) {
                verdicts.add(HandlingOracle.HANG, false, waiting.place(),
                        List.of(wait + Verdicts.frames(waiting.main()), String.format(Locale.ROOT,
                                "the same call has had a timeout of %.3f s", (double) timeout / SECOND)));
            }
        } else if (waiting.isOfMain() && waiting.isInMain() && !thread.awaitsDevice) {
            verdicts.add(HandlingOracle.HANG, false, waiting.place(), wait + Verdicts.frames(waiting.main()));
        } else if (waiting.main().isEmpty() && waiting.jdkCall().contains("Future") && !isTold) {
            verdicts.add(HandlingOracle.HANG, false, error.place(), wait + Verdicts.frames(waiting.own()));
        }
    }
}
