package dev.detsim.core.world.injection;

import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.vm.SimThread;
import java.util.Optional;

/**
 * Finds the code on whose behalf a thread works. That is the application if its code is on the stack, and else the test if its code is. A thread of
 * an asynchronous library has neither, and works for the latest code that has woken it, directly or through other such threads.
 */
final class Callers {
    /** A framework can make calls for the application without running any of its code, as a gateway does. */
    private static final Caller LIBRARY = new Caller(true, "a library's thread", false);

    private final FrameRoles code = new FrameRoles();
    private final WorkOrigins<Caller> origins = new WorkOrigins<>();

    /** Returns the caller of the running thread. */
    Caller of(SimThread running) {
        return onStack(running).or(() -> origins.originOf(running)).orElse(LIBRARY);
    }

    /** Passes the caller of the running thread on to a thread that it wakes. */
    void handOver(SimThread running, SimThread woken) {
        onStack(running).ifPresent(caller -> origins.assign(running,
                new Caller(caller.isApplication(), caller.location(), false)));
        origins.passOn(running, woken);
    }

    /** Notes that a thread serves a request, so that it no longer works for the test that has started it. */
    void serves(SimThread thread) {
        origins.assign(thread, LIBRARY);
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
