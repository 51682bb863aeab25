package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.FaultEvent.Direction;
import dev.detsim.core.random.Draws;
import dev.detsim.core.world.injection.Outages;
import dev.detsim.core.world.injection.ProgramTimeouts;
import java.util.List;

/**
 * Chooses the timed faults of some seeds: a steady delay of all packets to or from one node, during which that node is usually partitioned or
 * paused. The delay makes the node's deadlines late, and the outage keeps the other nodes from correcting it. That is how leases come to overlap.
 *
 * <p>The choice depends on the run so far: on the program's timeouts, and on which node has sent most. Times are in virtual nanoseconds.
 */
final class CombinedFaults {
    /** Other bugs need a quarter more seeds at this share. */
    private static final double SHARE_OF_SEEDS = 0.2;
    private static final double SHARE_WITH_OUTAGE = 0.75;
    private static final double SHARE_AT_BUSIEST = 0.75;
    /** The share of inbound delays before an outage. Each outage stops the outbound packets anyway. */
    private static final double SHARE_INBOUND = 0.75;
    /** The share of the delays that are near a timeout. The others are for deadlines that the program only compares with a clock. */
    private static final double SHARE_AT_TIMEOUTS = 0.5;
    /** The least and the most by which such a delay differs from its timeout, as fractions of it. */
    private static final double NEAREST = 0.01;
    private static final double FARTHEST = 0.5;
    /** The outage begins when the delay has been in force for one to this many times its length, so that some round trips have been slow. */
    private static final double LONGEST_LEAD = 3;
    /** The least and the most by which an outage is longer than its delay, as factors. It has to outlast a lease that the delay has not ended. */
    private static final int LEAST_FACTOR = 4;
    private static final int MOST_FACTOR = 16;
    /** A one-way partition is the most likely outage, because it lets the late replies arrive while it drops the next request. */
    private static final List<FaultKind> OUTAGES = List.of(FaultKind.PARTITION_ONE_WAY, FaultKind.PARTITION_ONE_WAY,
            FaultKind.PARTITION_ONE_WAY, FaultKind.PARTITION, FaultKind.PAUSE);
    private static final long MILLI = 1_000_000;
    private static final long SHORTEST_DELAY = 10 * MILLI;
    /** The longest delay that a plan can name. */
    private static final long LONGEST_DELAY = 9_999_999 * MILLI;

    private final Draws draws;
    private final FaultActions actions;
    private final ProgramTimeouts timeouts;
    /** The longest duration of an ordinary fault. */
    private final long ordinary;
    private final boolean isChosen;
    private final List<FaultKind> outages;

    CombinedFaults(Draws draws, Faults enabled, FaultActions actions, ProgramTimeouts timeouts) {
        this.draws = draws;
        this.actions = actions;
        this.timeouts = timeouts;
        ordinary = Outages.ordinary(enabled);
        isChosen = arePossible(enabled, actions.targets.size()) && draws.chance(SHARE_OF_SEEDS);
        outages = OUTAGES.stream().filter(enabled.kinds()::contains).toList();
    }

    /** Returns whether faults can include steady delays. A node with late packets may be of no use to a quorum. */
    static boolean arePossible(Faults enabled, int targets) {
        return enabled.kinds().contains(FaultKind.SLOW_LINK) && Quorum.of(enabled, targets).nodes() < targets;
    }

    /** Returns whether this seed has them. */
    boolean areChosen() {
        return isChosen;
    }

    /** Returns whether they replace the next timed fault. Targets that have exchanged no packets keep their faults. */
    boolean areDue() {
        return isChosen && actions.hasTraffic();
    }

    /** Chooses a delay, and usually an outage. The time before the outage and the outage itself each last at most as long as an ordinary fault. */
    List<FaultEvent> ordinary(long at) {
        boolean hasOutage = hasOutage();
        long delay = delay(SHORTEST_DELAY, ordinary / 2, hasOutage);
        long lead = Math.min(ordinary, lead(delay));
        long rest = Math.min(ordinary, (long) (delay * draws.logUniform(LEAST_FACTOR, MOST_FACTOR)));
        return combine(steady(at, lead + rest, delay, hasOutage), hasOutage, lead);
    }

    /** Chooses the same in place of a long outage. */
    List<FaultEvent> lasting(long at, long duration) {
        boolean hasOutage = hasOutage();
        long delay = delay(duration / MOST_FACTOR, duration / LEAST_FACTOR, hasOutage);
        return combine(steady(at, duration, delay, hasOutage), hasOutage, lead(delay));
    }

    private boolean hasOutage() {
        return !outages.isEmpty() && draws.chance(SHARE_WITH_OUTAGE);
    }

    private FaultEvent steady(long at, long duration, long delay, boolean hasOutage) {
        var direction = draws.chance(hasOutage ? SHARE_INBOUND : 0.5) ? Direction.INBOUND : Direction.OUTBOUND;
        return FaultEvent.steadyDelay(target().name(), direction, (int) (Math.min(delay, LONGEST_DELAY) / MILLI), at,
                duration);
    }

    private List<FaultEvent> combine(FaultEvent delay, boolean hasOutage, long lead) {
        if (!hasOutage) {
            return List.of(delay);
        }
        var outage = new FaultEvent(outages.get(draws.below(outages.size())), delay.at() + lead,
                delay.duration() - lead, delay.targets(), 0);
        return List.of(delay, outage.kind() == FaultKind.PAUSE ? DrawnFaults.beforeWrite(outage, draws) : outage);
    }

    /** Usually chooses the target that has sent most, as a leader does. */
    private SimNode target() {
        SimNode any = actions.targets.get(draws.below(actions.targets.size()));
        return !draws.chance(SHARE_AT_BUSIEST) ? any
                : actions.targets.stream().reduce(any,
                        (best, other) -> actions.packetsFrom(other) > actions.packetsFrom(best) ? other : best);
    }

    /**
     * Chooses a delay between the bounds: near a timeout, or else with each order of magnitude equally likely. Before an outage, it stays under
     * the timeout, because a longer one would already cut the node off.
     */
    private long delay(long least, long most, boolean staysUnder) {
        double factor = 1 + draws.logUniform(NEAREST, FARTHEST) * (staysUnder || draws.chance(0.5) ? -1 : 1);
        List<Long> near = timeouts.known().stream().map(timeout -> (long) (timeout * factor))
                .filter(delay -> delay >= least && delay <= most).toList();
        return !near.isEmpty() && draws.chance(SHARE_AT_TIMEOUTS) ? near.get(draws.below(near.size()))
                : (long) draws.logUniform((double) least, (double) most);
    }

    private long lead(long delay) {
        return (long) (delay * (1 + (LONGEST_LEAD - 1) * draws.unit()));
    }
}
