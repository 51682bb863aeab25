package dev.detsim.core.fault;

import static java.util.Objects.requireNonNull;

import dev.detsim.CustomFault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.world.injection.Outages;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the custom faults of one call of {@code Sim.faults}. Each has its own timeline and random stream, so it changes neither the
 * built-in faults of a seed nor another custom one. An occurrence is scheduled only when the previous one has finished, in a replay too.
 */
public final class CustomFaults {
    /** The share of the seeds that have a given custom fault. The others find the bugs that it hides. */
    private static final double SHARE_OF_SEEDS = 0.9;
    /** The mean gap of a seed is half a period of the built-in faults, times 2 to a power below this. */
    private static final int PACES = 3;
    /** The share of the built-in faults that bring the next occurrence forward, so that it meets a system that has not yet noticed them. */
    private static final double SHARE_FOLLOWED = 0.25;
    /** The bounds of the nanoseconds by which that occurrence follows. */
    private static final double LEAST_LAG = 1e6;
    private static final double MOST_LAG = 1e9;
    /** The share of the built-in faults whose targets get all occurrences meanwhile, so that their state drifts away from that of the others. */
    private static final double SHARE_ON_SAME_TARGET = 0.75;
    /** The share of the occurrences that end at once, so that the end meets what the start has left in flight. */
    private static final double SHARE_ENDED_AT_ONCE = 0.5;
    private static final long LEAST_GAP = 1_000_000;

    private final Clock clock;
    private final CustomActions actions;
    private final List<SimNode> targets;
    private final List<Timeline> timelines = new ArrayList<>();
    private boolean isStopped;

    /** Creates a schedule without faults. */
    public CustomFaults(Clock clock, CustomActions actions, List<SimNode> targets) {
        this.clock = clock;
        this.actions = actions;
        this.targets = targets;
    }

    /** Returns whether no built-in kind is enabled. */
    static boolean areOnlyKind(Faults enabled) {
        return enabled.kinds().size() == 1 && enabled.kinds().contains(FaultKind.CUSTOM);
    }

    /** Returns the faults without the custom kind, unless that would leave none. */
    static Faults builtIn(Faults enabled) {
        return enabled.kinds().contains(FaultKind.CUSTOM) && !areOnlyKind(enabled) ? enabled.without(FaultKind.CUSTOM)
                : enabled;
    }

    /** Throws if the arguments of {@code Sim.faults} contradict each other. */
    public static void check(Faults enabled, List<CustomFault> faults) {
        if (faults.isEmpty() && areOnlyKind(enabled)) {
            throw new IllegalArgumentException("the only fault kind is [CUSTOM], but there is no custom fault:"
                    + " expected at least one CustomFault as a further argument of sim.faults");
        }
        List<String> names = faults.stream()
                .map(fault -> requireNonNull(fault, "a custom fault is [null]: expected CustomFault.of(name, action)"))
                .map(CustomFault::name).toList();
        if (names.stream().distinct().count() < names.size()) {
            throw new IllegalArgumentException(
                    "the custom faults are " + names + ": expected distinct names. Rename one of them");
        }
    }

    /** Throws if a plan has a custom fault up to this time that the test has never passed to {@code Sim.faults}. */
    public static void checkListed(RunPlan plan, long until, Collection<String> known) {
        for (FaultEvent fault : plan.faults().orElse(List.of())) {
            if (fault.at() <= until && fault.custom().filter(name -> !known.contains(name)).isPresent()) {
                throw new IllegalArgumentException("the plan has the custom fault [" + fault.custom().get()
                        + "], which the test does not pass to sim.faults: expected one of " + known
                        + ". Rename the fault in the plan, or delete its lines");
            }
        }
    }

    /** Schedules the faults that the plan lists, or else those that the random streams below {@code stream} choose. */
    public void start(RunPlan plan, Faults enabled, List<CustomFault> faults, String stream) {
        Faults pace = DrawnFaults.scaled(enabled, plan.settings().faultRate());
        for (CustomFault fault : faults) {
            Draws draws = new Draws(plan.key(), stream + ", custom " + fault.name());
            if (plan.faults().isPresent()) {
                timelines.add(new Listed(fault, plan.faults().get()));
            } else if (draws.chance(SHARE_OF_SEEDS) || (faults.size() == 1 && areOnlyKind(enabled))) {
                timelines.add(new Random(fault, draws, pace));
            }
        }
        timelines.forEach(Timeline::scheduleNext);
    }

    /** Notes that a built-in fault has been injected, and lasts for some nanoseconds. */
    void follow(FaultEvent builtIn, long duration) {
        for (Timeline timeline : timelines) {
            if (timeline instanceof Random random) {
                random.follow(builtIn, duration);
            }
        }
    }

    /** Begins no more faults. */
    void stop() {
        isStopped = true;
        timelines.forEach(Timeline::cancel);
    }

    /** Ends the faults in force, and waits for their actions. Call it when the nemesis has stopped. */
    public void finish() {
        actions.finish();
    }

    /** The occurrences of one fault. */
    private abstract class Timeline {
        final CustomFault fault;
        /** The timer of the next occurrence; null while one is in force. */
        @Nullable
        TimerEntry timer;

        Timeline(CustomFault fault) {
            this.fault = fault;
        }

        abstract void scheduleNext();

        /** Schedules an occurrence, which is chosen when it is due. */
        void schedule(long at, Supplier<FaultEvent> occurrence) {
            if (isStopped) {
                return;
            }
            cancel();
            timer = clock.after(Math.max(0, at - clock.now()), () -> {
                timer = null;
                FaultEvent event = occurrence.get();
                SimNode target =
                        targets.stream().filter(node -> event.targets().contains(node.name())).findFirst()
                                .orElseThrow();
                actions.begin(fault, event, target, this::scheduleNext);
            });
        }

        void cancel() {
            if (timer != null) {
                timer.cancel();
                timer = null;
            }
        }
    }

    /** The occurrences that a plan lists. The nemesis has checked their targets. */
    private final class Listed extends Timeline {
        private final Iterator<FaultEvent> events;

        Listed(CustomFault fault, List<FaultEvent> all) {
            super(fault);
            events = all.stream()
                    .filter(event -> event.custom().equals(Optional.of(fault.name())) && event.at() >= clock.now())
                    .sorted(Comparator.comparingLong(FaultEvent::at)).toList().iterator();
        }

        @Override
        void scheduleNext() {
            if (events.hasNext()) {
                FaultEvent event = events.next();
                schedule(event.at(), () -> event);
            }
        }
    }

    /** The occurrences that the seed chooses. */
    private final class Random extends Timeline {
        private final Draws draws;
        private final long meanGap;
        private final long meanDuration;
        /** The longest duration of an ordinary built-in fault. */
        private final long ordinary;
        /** The start and the end of the latest built-in fault. */
        private long builtInStart;
        private long builtInEnd;
        /** The targets of the occurrences during that fault; empty for all targets. */
        private List<String> preferred = List.of();

        Random(CustomFault fault, Draws draws, Faults pace) {
            super(fault);
            this.draws = draws;
            meanGap = (pace.meanQuiet().plus(pace.meanFault()).toNanos() / 2) << draws.below(PACES);
            meanDuration = fault.end().isPresent() ? pace.meanFault().toNanos() : 0;
            ordinary = Outages.ordinary(pace);
        }

        /** The gaps grow with the age of a long outage, so that its occurrences do not cost more steps than the rest of the run. */
        @Override
        void scheduleNext() {
            long now = clock.now();
            long sparse = Math.min(exponential(Math.max(0, now - builtInStart - ordinary)), builtInEnd - now);
            long at = now + Math.max(0, sparse) + Math.max(LEAST_GAP, exponential(meanGap));
            schedule(at, () -> event(at, at < builtInEnd));
        }

        void follow(FaultEvent builtIn, long duration) {
            builtInStart = clock.now();
            builtInEnd = builtInStart + duration;
            preferred = draws.chance(SHARE_ON_SAME_TARGET) ? builtIn.targets() : List.of();
            if (timer != null && draws.chance(SHARE_FOLLOWED)) {
                long at = builtInStart + (long) draws.logUniform(LEAST_LAG, MOST_LAG);
                schedule(at, () -> event(at, true));
            }
        }

        private FaultEvent event(long at, boolean followsBuiltIn) {
            List<String> nodes =
                    followsBuiltIn && !preferred.isEmpty() ? preferred : targets.stream().map(SimNode::name).toList();
            long mean = meanDuration == 0 || draws.chance(SHARE_ENDED_AT_ONCE) ? 0 : meanDuration;
            return FaultEvent.custom(fault.name(), nodes.get(draws.below(nodes.size())), at, exponential(mean));
        }

        private long exponential(long mean) {
            return (long) (Math.min(-StrictMath.log(1 - draws.unit()), Outages.LONGEST_ORDINARY) * mean);
        }
    }
}
