package dev.detsim.core.world.injection;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.Place;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Strike;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Stepper;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.injection.Moments.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Counts the effects of nodes on network and disks for faults that are to strike just before one of them. */
public final class Effects {
    private final Clock clock;
    private final Threads threads;
    private final Stepper stepper;
    private final Moments moments;
    private final List<Aim> aims = new ArrayList<>();
    private final List<Strike> strikes = new ArrayList<>();
    final HintedDelays hinted;

    public Effects(RunOptions options, Clock clock, Threads threads, Stepper stepper) {
        this.clock = clock;
        this.threads = threads;
        this.stepper = stepper;
        hinted = new HintedDelays(options.plan().threads().holdUps().orElse(List.of()), new StackFinder(threads));
        List<FaultEvent> listed = options.plan().faults().orElse(List.of());
        moments = new Moments(new StackFinder(threads),
                listed.stream().filter(fault -> fault.place().isPresent()).map(Moments.Aim::of),
                options.recording().isPresent() && listed.stream().anyMatch(fault -> fault.effect() > 0));
    }

    /** Something that happens once: at an effect, or when somebody is tired of waiting for that. */
    public final class Aim {
        private final FaultEvent fault;
        private final Runnable action;
        private int left;

        private Aim(FaultEvent fault, Runnable action) {
            left = fault.effect();
            this.fault = fault;
            this.action = action;
        }

        /** Does it now, unless it has happened or was called off. */
        public void strike() {
            if (aims.remove(this)) {
                action.run();
            }
        }

        private boolean isDue(String node, @Nullable Moment at) {
            return fault.targets().contains(node) && (fault.place().isPresent()
                    ? at != null && fault.place().equals(Optional.of(moments.numbered(at.place(), fault.targets())))
                    : --left == 0);
        }
    }

    /** Has the loop run an action when threads of the struck nodes are about to have the effect that a fault waits for. */
    public Aim before(FaultEvent fault, Runnable action) {
        Aim aim = new Aim(fault, action);
        aims.add(aim);
        return aim;
    }

    /** Calls off what has not happened yet. */
    public void callOff() {
        aims.clear();
    }

    /** The faults that have struck before an effect, if the run is recorded. */
    public List<Strike> strikes() {
        return List.copyOf(strikes);
    }

    /** Whether a fault that is bound to a place is still to strike. */
    public boolean isComing(FaultEvent fault) {
        return moments.isComing(Moments.Aim.of(fault));
    }

    /** If the plan has a fault or a hold-up at a place to which the run has not come: which one. */
    public Optional<String> missed() {
        return moments.missed().or(hinted::missed);
    }

    /** The running thread is about to have an effect, on what {@code what} says: it waits while the loop does what is aimed at that. */
    public void next(Supplier<String> what) {
        SimThread t = aims.isEmpty() && !moments.isWanted() ? null : threads.running();
        if (t != null && t.makesRoom() && !t.dead) {
            Moment at = moments.next(t, called -> what.get().isEmpty() ? called : what.get());
            if (!aims.isEmpty() && isAnyDue(t.process.host().name(), at)) {
                stepper.leave(t);
            }
        }
    }

    private boolean isAnyDue(String node, @Nullable Moment at) {
        boolean any = false;
        for (Aim aim : aims) {
            if (aim.isDue(node, at)) {
                if (aim.fault.place().isPresent()) {
                    moments.struck(Moments.Aim.of(aim.fault));
                }
                if (at != null) {
                    strikes.add(strike(aim.fault, at));
                }
                clock.after(0, aim::strike);
                any = true;
            }
        }
        return any;
    }

    /** By its place it lasts from now on, and ends when it would have. */
    private Strike strike(FaultEvent fault, Moment at) {
        Place place = moments.numbered(at.place(), fault.targets());
        FaultEvent byPlace = fault.place().isPresent() ? fault
                : fault.before(place, Math.max(0, fault.end() - clock.now()));
        return new Strike(fault, byPlace, at.words());
    }
}
