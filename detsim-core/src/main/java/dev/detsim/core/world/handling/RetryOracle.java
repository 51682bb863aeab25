package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds a call that is retried without a pause or an end: while its error lasts, or at the end of its input. Use it in real mode. */
@SuppressWarnings("ReferenceEquality")
final class RetryOracle {
    /** So many failures of one call stack within {@link #WINDOW_NANOS} have no pause between them. */
    private static final int BUSY = 2 * MainCalls.FREQUENT;
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Number of failures in the background, on one file or peer, after which a loop counts as endless, and its error ends. */
    private static final int ENDLESS = 2_000;
    /** The same for a loop that may be a bounded search, as for a free name: one in the test's thread, or one with changing files. */
    private static final int ENDLESS_SEARCH = 20_000;

    private final MainCode code;
    private final TestCalls tests;
    private final Map<Long, Integer> failures = new HashMap<>(); // never iterated
    /** How often the thread of the error has waited since. */
    private int waits;
    private @Nullable Loop loop;
    private boolean isEndless;
    /** The file or connection of the latest failure or end of input, and how often it has come in a row since some time. */
    private Object subject = "";
    private int repeats;
    private long since;
    private @Nullable OwnStack readsAtEnd;
    /** The call of the test that was running halfway through those reads. */
    private Optional<Long> callHalfway = Optional.empty();
    private boolean isLoopOfTest;

    /** A stack that has failed too often. {@code isAlone} tells whether a thread of the project has needed no other to get there. */
    private record Loop(OwnStack stack, boolean isAlone, long nanos) {
    }

    RetryOracle(MainCode code, TestCalls tests) {
        this.tests = tests;
        this.code = code;
    }

    /** Notes that a wait of the error's thread has ended. */
    void woken() {
        waits++;
    }

    private void count(Object next, long now) {
        if (next != subject && !(next instanceof String name && name.equals(subject))) {
            subject = next;
            repeats = 0;
            since = now;
        }
        repeats++;
    }

    /** Counts a call that fails again, and returns whether the error should end. */
    boolean failed(ErrorPath error, ErrorPath again, long now) {
        OwnStack stack = again.stack;
        int count = failures.merge(stack.id(), 1, Integer::sum);
        count(again.subject, now);
        // A server's reads and writes fail as often as its clients come back.
        if (count == BUSY && now - error.nanos < WINDOW_NANOS && !error.hasReachedTest
                && error.peer != Calls.Peer.CLIENT) {
            boolean isAlone = again.thread == error.thread && !stack.own().isEmpty() && !again.isDelegated
                    && (waits < MainCalls.FREQUENT || !error.call.isOfDisk());
            loop = new Loop(stack, isAlone, now - error.nanos);
        }
        boolean isOver = loop == null ? count >= BUSY
                : count >= ENDLESS_SEARCH || (repeats >= ENDLESS && !stack.isDriver());
        isEndless |= loop != null && (isOver || now - error.nanos > ErrorTiming.LASTING_NANOS - WINDOW_NANOS / 10);
        return isOver;
    }

    /** Counts a read at the end of a file or connection, and returns whether the run should end, because the loop never will. */
    boolean meetsEnd(SimThread thread, Object source, long now) {
        count(source, now);
        if (repeats == ENDLESS_SEARCH / 2) {
            callHalfway = tests.callOf(thread, code.here());
        } else if (repeats == ENDLESS_SEARCH && now - since < 10 * WINDOW_NANOS && code.here().isOfMain()) {
            readsAtEnd = code.here();
            isLoopOfTest = !tests.callOf(thread, readsAtEnd).equals(callHalfway);
        }
        return readsAtEnd != null;
    }

    /** A loop in the test's thread counts only if it has outlasted the error. A thread that waits in between may serve new requests. */
    void judge(ErrorPath error, boolean hasPassed, Verdicts verdicts) {
        if (readsAtEnd != null && !isLoopOfTest) {
            verdicts.add(HandlingOracle.RETRY, true, code.innermostLoopIn(readsAtEnd.main()),
                    "the loop reads at the end of its input " + ENDLESS_SEARCH + " times, and still goes on");
        } else if (loop != null && isEndless && (hasPassed || !loop.stack.isDriver())
                && !verdicts.isUsual(MainCalls.keyOf(error.call, loop.stack))) {
            // All calls of one loop have one fix.
            verdicts.add(HandlingOracle.RETRY, loop.isAlone, code.loopIn(loop.stack.main()),
                    "the call fails %d times within %d ms, and is still retried".formatted(BUSY,
                            1 + TimeUnit.NANOSECONDS.toMillis(loop.nanos)));
        }
    }
}
