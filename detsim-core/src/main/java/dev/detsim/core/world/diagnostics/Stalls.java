package dev.detsim.core.world.diagnostics;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.vm.Wait;
import dev.detsim.core.vm.WaitFinder;
import java.util.List;

/** Records where unfinished work waits, in a traced run. */
public record Stalls(Threads threads, EventLog events) {
    /** Records the wait of a thread whose operation has timed out. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    public void timedOut(String operation, Thread thread) {
        DetsimMode.enterReal();
        try {
            List<SimThread> all = threads.list();
            all.stream().filter(each -> each.visible() == thread).findFirst().map(each -> new WaitFinder(all).of(each))
                    .ifPresent(wait -> add(PlanText.test(operation), wait));
        } finally {
            DetsimMode.exitReal();
        }
    }

    void add(String operation, Wait wait) {
        SimThread thread = wait.thread();
        if (events.isTraced()) {
            events.addLink(thread.process.host().name(), thread, new Payload.Stalled(operation, wait.what(),
                    thread.lastRan(), new StackFinder(threads).stackOf(thread, 0)));
        }
    }
}
