package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds a call that is retried without a pause while its error lasts. Use it in real mode. */
final class RetryOracle {
    /** Number of failures of one call stack after which its error ends. */
    private static final int MOST_FAILURES = 2 * MainCalls.FREQUENT;
    /** The same in the test's own thread, where a loop may be a bounded search, as for a free name. */
    private static final int MOST_OF_DRIVER = 20_000;
    /** So many failures within this time have no pause between them. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final MainCode code;
    private final Map<Long, Integer> failures = new HashMap<>(); // never iterated
    /** How often the thread of the error has waited since. */
    private int waits;
    private @Nullable Loop loop;

    /** A stack that has failed too often. {@code isAlone} tells whether a thread of the project has needed no other to get there. */
    private record Loop(OwnStack stack, boolean isAlone, long nanos) {
    }

    RetryOracle(MainCode code) {
        this.code = code;
    }

    /** Notes that a wait of the error's thread has ended. */
    void woken() {
        waits++;
    }

    /** Counts a call that fails again, and returns whether the error should end. */
    @SuppressWarnings("ReferenceEquality")
    boolean failed(ErrorPath error, SimThread thread, OwnStack stack, long now) {
        int count = failures.merge(stack.id(), 1, Integer::sum);
        // A server's reads and writes fail as often as its clients come back.
        if (count == MOST_FAILURES && now - error.nanos < WINDOW_NANOS && !error.hasReachedTest
                && error.peer != Calls.Peer.CLIENT) {
            boolean isAlone = thread == error.thread && !stack.own().isEmpty()
                    && (waits < MainCalls.FREQUENT || !error.call.isOfDisk());
            loop = new Loop(stack, isAlone, now - error.nanos);
        }
        return count >= (loop != null && stack.isDriver() ? MOST_OF_DRIVER : MOST_FAILURES);
    }

    /** A loop in the test's thread counts only if it has outlasted the error. A thread that waits in between may serve new requests. */
    void judge(ErrorPath error, boolean hasPassed, Verdicts verdicts) {
        if (loop != null && (hasPassed || !loop.stack.isDriver())
                && !verdicts.isUsual(MainCalls.keyOf(error.call, loop.stack))) {
            // All calls of one loop have one fix.
            var place = loop.stack.main().stream().filter(frame -> code.codeAt(frame).isInLoop())
                    .filter(frame -> error.isOutsideAbsorber(frame)).reduce((_, outer) -> outer)
                    .orElse(loop.stack.main().getLast());
            verdicts.add(HandlingOracle.RETRY, loop.isAlone, place,
                    "the call fails %d times within %d ms, and is still retried".formatted(MOST_FAILURES,
                            1 + TimeUnit.NANOSECONDS.toMillis(loop.nanos)));
        }
    }
}
