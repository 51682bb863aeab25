package dev.detsim.core.fault;

import static java.util.Objects.requireNonNull;

import dev.detsim.DiskError;
import dev.detsim.Fault;
import dev.detsim.FaultKind;
import dev.detsim.Partition;
import dev.detsim.Traffic;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.node.SimNodes;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.world.injection.Effects;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Applies faults to nodes, links and disks. {@link Nemesis} decides when. */
public final class FaultActions {
    /** Half of the overtaken packets are later than a quarter of the fault's duration, within these bounds in nanoseconds. */
    private static final long LEAST_LATE = 30_000_000;
    private static final long MOST_LATE = 300_000_000;
    /** One in a hundred is later than this, so that a single message can arrive after a timeout or an election. */
    private static final Duration VERY_LATE = Duration.ofSeconds(2);
    /** Bounds for the delay of a packet to a named receiver: from a few round trips to longer than most timeouts. */
    private static final Duration SHORTEST_DELAY = Duration.ofMillis(10);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(3);
    /** The longest time for which a link with limited bandwidth queues a packet. */
    private static final Duration QUEUE = Duration.ofMillis(500);
    final List<SimNode> targets;

    private final Effects effects;
    private final InstalledDrivers drivers;
    private final SimNodes nodes;
    private final FaultReach reach;

    /** Creates the actions on {@code targets}, which are some of the {@code nodes}. */
    public FaultActions(Effects effects, InstalledDrivers drivers, SimNodes nodes, List<SimNode> targets,
            FaultReach reach) {
        this.effects = effects;
        this.drivers = drivers;
        this.nodes = nodes;
        this.targets = targets;
        this.reach = reach;
    }

    /** Returns what a target runs. */
    static Survey.Role role(SimNode target) {
        return target.host().number() == 0 ? Survey.Role.STUBS
                : target.statements().isPresent() ? Survey.Role.DATABASE : Survey.Role.PROGRAM;
    }

    private List<SimNode> chosen(FaultEvent e) {
        return targets.stream().filter(m -> e.targets().contains(m.name())).toList();
    }

    List<SimNode> ordered(FaultEvent e) {
        return e.targets().stream().flatMap(name -> targets.stream().filter(node -> node.name().equals(name)).limit(1))
                .toList();
    }

    /** Returns the other side of a partition: the other targets, or all other nodes if there is only one target. */
    private List<SimNode> others(FaultEvent e) {
        return targets.size() == 1 ? nodes.others(targets.getFirst())
                : targets.stream().filter(m -> !e.targets().contains(m.name())).toList();
    }

    /** Injects a fault that lasts for so many nanoseconds, and returns what ends it. {@code statements} chooses the slow statements. */
    Fault apply(FaultEvent e, long nanos, Draws statements) {
        if (e.ofCall().isPresent()) {
            return effects.inject(e.ofCall().get(), e.targets().getFirst());
        }
        return switch (e.kind()) {
            case KILL -> crash(chosen(e), SimNode::kill);
            case POWER_OFF -> crash(chosen(e), SimNode::powerOff);
            case PAUSE -> pause(chosen(e).get(0));
            case PARTITION -> network().random(net -> net.partition(chosen(e), others(e)));
            case PARTITION_ONE_WAY -> network().random(net -> net.partitionOneWay(chosen(e), others(e)));
            case SLOW_LINK -> network()
                    .random(_ -> e.steady().map(direction -> delay(e, direction, nanos)).orElseGet(() -> slow(e)));
            case LOSS ->
                network().random(net -> both(net.loss(e.strength() / 100.0), net.duplication(e.strength() / 100.0)));
            case BRIDGE -> network().random(net -> net.arrange(ordered(e), Partition.BRIDGE));
            case MAJORITIES_RING -> network().random(net -> net.arrange(ordered(e), Partition.MAJORITIES_RING));
            case HOLD -> network().random(net -> net.from(chosen(e).get(0)).hold());
            case REORDERING -> network().random(_ -> reorder(e));
            case CORRUPTION -> network().random(net -> net.corruption(e.strength() / 100.0));
            case DISK_STALL -> chosen(e).get(0).fail(DiskError.STALL, 1);
            case DISK_ERROR -> e.strength() == FaultEvent.ONCE ? chosen(e).get(0).failOnce(effects.isCallerOf(e))
                    : brokenDisk(chosen(e).get(0), e.strength() / 100.0);
            case CLOCK_JUMP -> chosen(e).get(0).jump(Duration.ofMillis(e.strength()));
            case BANDWIDTH -> network().random(net -> net.bandwidth(e.strength() * 1000L, QUEUE));
            case RESET, RESET_ONE_WAY ->
                once(() -> reset(e));
            case SILENT_CONNECTION -> once(() -> silence(e));
            case SLOW_STATEMENT ->
                chosen(e).get(0).statements().orElseThrow().stall(e.strength(), nanos, () -> statements.below(100));
            case ERROR_REPLY -> effects.calls.inject(e, effects.isCallerOf(e));
            case ROLLING_RESTART, CUSTOM -> throw new IllegalArgumentException(e.name() + " is not a single action");
        };
    }

    private void reset(FaultEvent e) {
        SimNode node = chosen(e).get(0);
        if (role(node) == Survey.Role.STUBS) {
            network().resetCurrent();
        } else {
            network().reset(node, e.kind() == FaultKind.RESET_ONE_WAY);
        }
    }

    private void silence(FaultEvent e) {
        if (e.isTimed()) {
            network().silenceOne(chosen(e).get(0));
        } else {
            network().silenceCurrent(chosen(e).get(0));
        }
    }

    private static Fault once(Runnable fault) {
        fault.run();
        return () -> {
            // it was over at once
        };
    }

    private static Fault brokenDisk(SimNode m, double rate) {
        return both(m.fail(DiskError.FORCE, rate), both(m.fail(DiskError.READ, rate), m.fail(DiskError.WRITE, rate)));
    }

    static Fault both(Fault one, Fault other) {
        return () -> {
            one.close();
            other.close();
        };
    }

    private Fault crash(List<SimNode> machines, Consumer<SimNode> how) {
        List<SimNode> ran = machines.stream().filter(SimNode::isRunning).toList();
        ran.forEach(reach::crashes);
        ran.forEach(how);
        return () -> {
            ran.stream().filter(m -> !m.isRunning()).forEach(SimNode::start);
            ran.forEach(reach::restarted);
        };
    }

    private static Fault pause(SimNode m) {
        m.pause();
        return m::resume;
    }

    private Fault reorder(FaultEvent e) {
        double rate = e.strength() / 100.0;
        if (e.targets().isEmpty()) {
            return network().reordering(rate, Duration.ofNanos(Math.clamp(e.duration() / 4, LEAST_LATE, MOST_LATE)),
                    VERY_LATE);
        }
        return network().reorderingTo(chosen(e), rate, SHORTEST_DELAY, LONGEST_DELAY);
    }

    private Fault delay(FaultEvent e, FaultEvent.Direction direction, long nanos) {
        boolean isInbound = direction == FaultEvent.Direction.INBOUND;
        return network().delay(isInbound ? others(e) : chosen(e), isInbound ? chosen(e) : others(e),
                Duration.ofMillis(e.strength()), Duration.ofNanos(nanos));
    }

    /** Returns the number of packets that a target has sent to other nodes. */
    long packetsFrom(SimNode target) {
        return nodes.others(target).stream().mapToLong(other -> packets(target, other)).sum();
    }

    /** Returns whether a packet has gone over a link that a partition can cut. */
    boolean hasTraffic() {
        return targets.stream().anyMatch(one -> (targets.size() == 1 ? nodes.others(one) : targets).stream()
                .anyMatch(other -> other != one && packets(one, other) + packets(other, one) > 0));
    }

    private long packets(SimNode from, SimNode to) {
        return drivers.network() == null ? 0 : network().sent(from, to).packets();
    }

    private Fault slow(FaultEvent e) {
        List<SimNode> ends = ordered(e);
        Traffic link = network().from(ends.get(0));
        return (ends.size() == 1 ? link : link.to(ends.get(1))).longTail(Duration.ofMillis(e.strength()),
                Duration.ofMillis(5L * e.strength()));
    }

    private NetworkDriver network() {
        return requireNonNull(drivers.network(),
                "the simulation has no network: add dev.detsim:detsim-net to the class path");
    }
}
