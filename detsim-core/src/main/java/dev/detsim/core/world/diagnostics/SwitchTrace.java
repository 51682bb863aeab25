package dev.detsim.core.world.diagnostics;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Trace;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Threads;

/** A trace with the same hash that makes an event of each switch from one thread to another. */
final class SwitchTrace extends Trace {
    private final RecordingPlan plan;
    private final Clock clock;
    private final Threads threads;
    private final EventLog events;
    private final StackFinder stacks;
    private long last = -1;

    SwitchTrace(RecordingPlan plan, Clock clock, Threads threads, EventLog events, StackFinder stacks) {
        this.plan = plan;
        this.clock = clock;
        this.threads = threads;
        this.events = events;
        this.stacks = stacks;
    }

    @Override
    public void fold(Kind kind, long first, long second) {
        super.fold(kind, first, second);
        if (kind == Kind.STEP && first != last && !isClosed()) {
            last = first;
            switched(threads.numbered(first));
        }
    }

    private void switched(SimThread to) {
        events.add(Kind.STEP, to.process.host().name(), to,
                () -> clock.steps() < plan.placesFrom() ? new Payload.ThreadResumed(Location.UNKNOWN)
                        : stacks.whereabouts(to).payload());
    }
}
