package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import dev.detsim.core.schedule.OutageTimes;
import dev.detsim.core.world.injection.Outages;
import dev.detsim.core.world.symptoms.Excuses;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the faults of some seeds of a workload so that they explain little, because the first fault of a usual mix {@linkplain Excuses
 * excuses} nearly every failure. Such a seed has only delays that are far shorter than any timeout, or only kills and resets of one target.
 *
 * <p>These seeds are taken from those without long outages and steady delays, so the bugs that need either are found as often. Times are in
 * virtual nanoseconds.
 */
final class MildFaults {
    /** The share of the available seeds that each of the two mixes gets. */
    private static final double SHARE = 0.25;
    private static final List<FaultKind> DELAYS = List.of(FaultKind.HOLD, FaultKind.PAUSE);
    private static final List<FaultKind> ENDS = List.of(FaultKind.KILL, FaultKind.RESET);
    /** The bounds of a delay, as fractions of the longest mild one. The rest is a margin for timeouts that have yet to show. */
    private static final double SHORTEST_DELAY = 0.1;
    private static final double LONGEST_DELAY = 0.5;
    /** The gap after a delay is at least this many times as long, so that delays do not add up. */
    private static final int GAP_FACTOR = 4;
    /** The longest downtime, in ordinary faults. At the default pace, it outlasts a workload's default timeout. */
    private static final int LONGEST_DOWNTIME = 3;
    /** A fault waits for at most this many effects of its target, so that it hits the next operation. */
    private static final int MOST_EFFECTS = 4;

    private final Draws draws;
    private final Faults enabled;
    private final List<String> targets;
    private final Outages outages;
    private final Excuses excuses;
    /** Empty in other seeds. */
    private final List<FaultKind> kinds;
    private final String victim;
    private boolean hasBegun;

    MildFaults(Draws draws, Faults enabled, List<String> targets, Outages outages, Excuses excuses) {
        this.draws = draws;
        this.enabled = enabled;
        this.targets = targets;
        this.outages = outages;
        this.excuses = excuses;
        double mix = draws.unit();
        Set<FaultKind> possible = Quorum.of(enabled, targets.size()).possible(enabled.kinds());
        kinds = mix >= 2 * SHARE ? List.of()
                : (mix < SHARE ? DELAYS : ENDS).stream().filter(possible::contains).toList();
        victim = targets.get(draws.below(targets.size()));
    }

    /** Returns whether they replace the next fault. It is too late for that if another fault has come before the workload. */
    boolean areDue(boolean hasInjected) {
        return !kinds.isEmpty() && (hasBegun || !hasInjected) && outages.isWorkloadWithoutAny();
    }

    /** Chooses a fault, and the time of the next one. That one is replaced in turn when it is due. */
    List<FaultEvent> next(long at) {
        hasBegun = true;
        FaultKind kind = kinds.get(draws.below(kinds.size()));
        FaultEvent fault = DELAYS.contains(kind) ? delay(kind, at) : end(kind, at);
        long gap = DELAYS.contains(kind) ? GAP_FACTOR * fault.duration() : Outages.ordinary(enabled) / 2;
        return List.of(fault, fault.movedTo(fault.end() + gap + (long) (enabled.meanQuiet().toNanos() * draws.unit())));
    }

    private FaultEvent delay(FaultKind kind, long at) {
        long duration = (long) (excuses.longestMildDelay() * draws.logUniform(SHORTEST_DELAY, LONGEST_DELAY));
        var fault = new FaultEvent(kind, at, duration, List.of(targets.get(draws.below(targets.size()))), 0);
        return kind == FaultKind.HOLD ? fault : aimed(fault);
    }

    /** Only a long downtime shows the operations that wait for it. One of them outlasts their timeouts, if the test has the time. */
    private FaultEvent end(FaultKind kind, long at) {
        long ordinary = Outages.ordinary(enabled);
        var longer = kind == FaultKind.KILL ? outages.due(true) : Optional.<OutageTimes.Length>empty();
        long duration = longer.map(length -> Math.min(length.nanos(), LONGEST_DOWNTIME * ordinary))
                .orElse((long) (ordinary * (1 + draws.unit()) / 2));
        var fault = aimed(new FaultEvent(kind, at, duration, List.of(victim), 0));
        longer.ifPresent(_ -> outages.chosen(fault));
        return fault;
    }

    private FaultEvent aimed(FaultEvent fault) {
        return fault.before(1 + draws.below(MOST_EFFECTS));
    }
}
