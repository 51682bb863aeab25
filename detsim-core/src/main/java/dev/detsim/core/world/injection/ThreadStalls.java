package dev.detsim.core.world.injection;

import dev.detsim.Fault;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.plan.CallFault;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.ThreadQueue;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The threads that are stalled inside a system call, while the rest of their process runs. */
final class ThreadStalls {
    private static final Reason REASON = new Reason("a stalled system call", false);

    private final Clock clock;
    private final RunLog log;
    private final EventLog events;
    private final WaitQueue queue;
    private final List<SimThread> stalled = new ArrayList<>();

    ThreadStalls(Clock clock, Threads threads, RunLog log, EventLog events) {
        this.clock = clock;
        this.log = log;
        this.events = events;
        queue = new ThreadQueue(threads, clock, () -> REASON, true);
    }

    /** Stalls a thread that is about to make a call, until the result is closed. */
    Fault inject(SimThread thread) {
        String text = "stall of the thread " + thread.name();
        stalled.add(thread);
        thread.process.errorClock().stall(clock.now());
        log.count(CounterNames.EFFECTIVE + CallFault.STALL.name(), 1);
        note(thread, text, true);
        return () -> {
            if (stalled.remove(thread)) {
                thread.process.errorClock().resume(clock.now());
            }
            note(thread, text, false);
            queue.signalAll();
        };
    }

    private void note(SimThread thread, String text, boolean begins) {
        events.add(Kind.FAULT, thread.process.host().name(), null,
                () -> new Payload.FaultChange(text, begins, Optional.empty()));
    }

    /** Blocks the running thread while it is stalled. */
    void await(SimThread running) {
        while (stalled.contains(running) && !running.dead) {
            queue.await(Long.MAX_VALUE, false);
        }
    }
}
