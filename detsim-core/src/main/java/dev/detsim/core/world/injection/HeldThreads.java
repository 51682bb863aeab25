package dev.detsim.core.world.injection;

import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.Visit;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.schedule.HoldUpCounter;
import dev.detsim.core.schedule.Jitter;
import dev.detsim.core.schedule.SiteDelays;
import dev.detsim.core.schedule.SiteVisits;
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
    private final HoldUpCounter holdUps;
    private final Jitter jitter;
    private final SiteDelays sites;
    /** Whether visits are counted even without delays by site, to name the other delays in the plan of the run. */
    private final boolean namesDelays;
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
        holdUps = choices.schedule().holdUps();
        jitter = choices.schedule().jitter();
        sites = choices.schedule().sites();
        namesDelays = options.planFile().isPresent();
        witness = new StackFinder(threads);
        placesFrom = options.recording().map(plan -> plan.watch().traced().isPresent() ? 0 : plan.placesFrom())
                .orElse(Long.MAX_VALUE);
    }

    /** Prepares a new thread. */
    public void created(SimThread t) {
        t.countsVisits = namesDelays || sites.areAny();
        t.visits = t.countsVisits ? sites.visitsOf(t.state) : null;
    }

    /** Restarts the choice of delays for a new episode, so that it does not depend on the earlier ones. */
    public void startEpisode(int episode) {
        choices.schedule().restartDelays(clock.now());
        sites.startEpisode(episode);
        threads.forEach(this::created);
    }

    /** Returns whether {@link #pass} must be called even at points where no delay is due. */
    public boolean watchesAllPoints() {
        return !aimedHoldUps.isOver();
    }

    /** Injects the delays of the scheduling point at which a thread is. */
    public void pass(SimThread t, boolean isDelayDue) {
        List<HoldUp> aimed = aimedHoldUps.at(t);
        if (isDelayDue) {
            hold(t, holdUps.take(clock.now()));
        }
        if (jitter.isDue(clock.now())) {
            Jitter.Pause pause = jitter.take(clock.now());
            hold(t, byVisit(t, new HoldUp(0, pause.nanos(), pause.withProcess())));
        }
        for (HoldUp holdUp : aimed) {
            hold(t, holdUp);
        }
        visit(t);
    }

    /** Injects the delays that the plan lists or the seed chooses for the current visit of a thread. */
    public void visit(SimThread t) {
        SiteVisits visits = t.visits;
        if (visits == null || !visits.isDue()) {
            return;
        }
        Visit visit = visits.current(); // an episode that starts during a delay resets the counts
        for (HoldUp listed : sites.listed().at(t.process.host().name(), visits)) {
            holdIfAlive(t, listed, visits, visit);
        }
        long nanos = sites.chosen(visits, clock, stepper.turns::isAnyReady);
        long next = nanos;
        for (int timers = 0; next > 0; timers++) {
            holdIfAlive(t, new HoldUp(0, next), visits, visit);
            next = sites.extension(visits, clock, nanos, timers);
        }
    }

    private void holdIfAlive(SimThread t, HoldUp holdUp, SiteVisits visits, Visit visit) {
        if (!t.dead) {
            visits.delayed();
            hold(t, holdUp.at(t.process.host().name(), visit));
        }
    }

    /** Names a delay by the thread's current visit, if visits are counted. */
    private static HoldUp byVisit(SimThread t, HoldUp holdUp) {
        if (t.visits == null) {
            return holdUp;
        }
        t.visits.delayed();
        return holdUp.at(t.process.host().name(), t.visits.current());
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
            t.state.onlyDelayed(true);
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
