package dev.detsim.core.world.injection;

import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the code on whose behalf a thread works. That is the application if its code is on the stack, and else the test if its code is. A thread of
 * an asynchronous library has neither, and works for the latest code that has woken it, directly or through other such threads.
 */
final class Callers {
    /** A framework can make calls for the application without running any of its code, as a gateway does. */
    private static final Caller LIBRARY = new Caller(true, "a library's thread", false);
    private static final Origin UNKNOWN = new Origin(LIBRARY, 0);

    private final ProjectCode code = new ProjectCode();
    private final Map<Integer, Origin> origins = new HashMap<>(); // never iterated
    private long sequence;

    private record Origin(Caller caller, long sequence) {
    }

    /** Returns the caller of the running thread. */
    Caller of(SimThread running) {
        return onStack(running).orElseGet(() -> origins.getOrDefault(running.number, UNKNOWN).caller);
    }

    /** Passes the caller of the running thread on to a thread that it wakes. */
    void handOver(SimThread running, SimThread woken) {
        onStack(running).ifPresent(caller -> origins.put(running.number,
                new Origin(new Caller(caller.isApplication(), caller.location(), false), ++sequence)));
        origins.merge(woken.number, origins.getOrDefault(running.number, UNKNOWN),
                (old, next) -> next.sequence > old.sequence ? next : old);
    }

    /** Notes that a thread serves a request, so that it no longer works for the test that has started it. */
    void serves(SimThread thread) {
        origins.put(thread.number, new Origin(LIBRARY, ++sequence));
    }

    private Optional<Caller> onStack(SimThread running) {
        DetsimMode.enterReal();
        try {
            return code.onStack(running.number == 0);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
