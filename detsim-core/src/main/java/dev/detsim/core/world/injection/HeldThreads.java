package dev.detsim.core.world.injection;

import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.schedule.HoldUpCounter;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.lifecycle.Processes;
import java.util.List;

/** Holds threads up at scheduling points, while the others go on. */
public final class HeldThreads {
    private final Clock clock;
    private final Threads threads;
    private final Stepper stepper;
    private final Processes processes;
    private final EventLog events;
    private final Choices choices;
    private final AimedHoldUps aimedHoldUps;
    private final boolean isFormat1;
    private final HoldUpCounter holdUps;
    private final StackFinder witness;
    private final long placesFrom;

    public HeldThreads(RunOptions options, Threads threads, Stepper stepper, Processes processes, EventLog events,
            Choices choices, Effects effects) {
        clock = stepper.clock;
        this.threads = threads;
        this.stepper = stepper;
        this.processes = processes;
        this.events = events;
        this.choices = choices;
        aimedHoldUps = effects.holdUps;
        isFormat1 = options.plan().settings().isFormat1();
        holdUps = choices.schedule().holdUps();
        witness = new StackFinder(threads);
        placesFrom = options.recording().map(plan -> plan.watch().traced().isPresent() ? 0 : plan.placesFrom())
                .orElse(Long.MAX_VALUE);
    }

    /** The thread has come to a scheduling point, from which it could go on; most do at once. */
    public void pass(SimThread t) {
        List<HoldUp> aimed = aimedHoldUps.at(t);
        if (holdUps.isDue(clock.now())) {
            hold(t, holdUps.take(clock.now()));
        }
        for (HoldUp holdUp : aimed) {
            hold(t, holdUp);
        }
    }

    private void hold(SimThread t, HoldUp holdUp) {
        choices.heldUp(t.state, holdUp);
        aimedHoldUps.struck(t, holdUp);
        events.add(Kind.HOLD_UP, t.process.host().name(), t, () -> payload(t, holdUp),
                new Reach("", clock.now() + holdUp.nanos()));
        if (holdUp.withProcess()) {
            hold(t.process, holdUp.nanos());
        } else if (holdUp.next().isPresent()) {
            t.state.makesRoomFor(holdUp.next().get());
            stepper.leave(t);
            t.state.goesOn();
        } else {
            t.state.holdUp(holdUp.nanos());
            t.state.onlyDelayed(!isFormat1);
            stepper.leave(t);
            t.state.onlyDelayed(false);
            t.state.holdUp(0);
        }
    }

    private Payload payload(SimThread t, HoldUp holdUp) {
        Location location = clock.steps() < placesFrom ? Location.UNKNOWN : witness.whereabouts(t).location();
        return holdUp.next().<Payload>map(next -> new Payload.Preemption(name(next), location))
                .orElseGet(() -> new Payload.Delay(holdUp.nanos(), holdUp.withProcess(), location));
    }

    private String name(String id) {
        return threads.list().stream().filter(t -> t.state.id().equals(id)).map(ThreadReport::name).findFirst()
                .orElse(id);
    }

    private void hold(SimProcess process, long nanos) {
        clock.after(nanos, () -> {
            if (process.alive()) {
                processes.resume(process);
            }
        });
        processes.pause(process);
    }
}
