package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.driver.DiskDriver;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.node.SimNodes;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.process.StartUp;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.injection.CallFaults.Route;
import dev.detsim.core.world.injection.Effects;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes from a run what its faults have left out, and reports each {@link Omission} as a counter. */
public final class FaultReach {
    private final SimNodes nodes;
    private final InstalledDrivers drivers;
    private final Effects effects;
    private final RunLog log;
    private final Set<Period> periods = new LinkedHashSet<>();
    private final Map<String, Restart> restarts = new TreeMap<>();
    private boolean canDelay;
    private int longestDelayMillis;

    /** The arguments of a call of {@code Sim.faults}. */
    private record Period(List<String> targets, List<FaultKind> kinds) {
    }

    /** The start-up of a crashed process, and that of its successor. */
    private record Restart(StartUp before, Optional<StartUp> after) {
        boolean isFinished() {
            return after.filter(next -> (before.untilListening().isEmpty() || next.untilListening().isPresent()))
                    .isPresent();
        }
    }

    /** Creates the record of a world. */
    public FaultReach(SimNodes nodes, InstalledDrivers drivers, Effects effects, RunLog log) {
        this.nodes = nodes;
        this.drivers = drivers;
        this.effects = effects;
        this.log = log;
    }

    void targets(List<SimNode> targets, Faults enabled) {
        canDelay |= CombinedFaults.arePossible(enabled, targets.size());
        targets.stream().filter(node -> FaultActions.role(node) != Survey.Role.STUBS).map(SimNode::name)
                .forEach(log.downNodes::watch);
        periods.add(new Period(targets.stream().map(SimNode::name).toList(), enabled.kinds().stream().sorted()
                .filter(kind -> !effects.operations.isListing()
                        || Stream.of(Operation.values()).anyMatch(each -> FaultEvent.suits(kind, each)))
                .toList()));
    }

    void injected(FaultEvent fault) {
        longestDelayMillis = Math.max(longestDelayMillis, fault.steady().isPresent() ? fault.strength() : 0);
    }

    void crashes(SimNode node) {
        node.startUp().ifPresent(before -> restarts.put(node.name(), new Restart(before, Optional.empty())));
    }

    void restarted(SimNode node) {
        restarts.computeIfPresent(node.name(), (_, restart) -> new Restart(restart.before, node.startUp()));
    }

    /** Adds the counters at the end of a run that had targets. */
    public void count() {
        if (periods.isEmpty()) {
            return;
        }
        log.downNodes.countIn(log);
        if (canDelay) {
            log.count(CounterNames.LONGEST_DELAY, longestDelayMillis);
        }
        nodes.nodes().forEach(this::countNode);
        String test = nodes.test().name();
        if (gets(test, FaultKind.RESET)) {
            note(Omission.NODE, test + " (the application is never crashed)");
        }
        for (Route route : effects.calls.routes()) {
            if (periods.stream().noneMatch(
                    period -> period.kinds.stream().anyMatch(kind -> affects(kind, period.targets, route)))) {
                note(Omission.CONNECTION, text(route));
            }
        }
        for (Route route : effects.calls.otherProtocols()) {
            boolean isSql = nodes.nodes().stream()
                    .anyMatch(node -> node.name().equals(route.server()) && node.statements().isPresent());
            if (gets(route.server(), FaultKind.ERROR_REPLY) ? !isSql : gets(route.client(), FaultKind.ERROR_REPLY)) {
                note(Omission.NOT_HTTP, text(route));
            }
        }
        restarts.forEach((node, restart) -> {
            if (!restart.isFinished()) {
                note(Omission.RESTART, node);
            }
        });
    }

    private void countNode(SimNode node) {
        String name = node.name();
        if (periods.stream().noneMatch(period -> period.targets.contains(name))) {
            note(Omission.NODE, name);
        }
        DiskDriver disks = drivers.disks();
        if (disks != null && (gets(name, FaultKind.POWER_OFF) || gets(name, FaultKind.DISK_ERROR))) {
            note(Omission.DISK_PROFILE, disks.profileOf(node.host()).name());
        }
        if (disks != null && (gets(name, FaultKind.POWER_OFF) || gets(name, FaultKind.KILL))
                && disks.hasMappedForWriting(node.host())) {
            note(Omission.MAPPED_FILE, name);
        }
    }

    private boolean gets(String node, FaultKind kind) {
        return periods.stream().anyMatch(period -> period.targets.contains(node) && period.kinds.contains(kind));
    }

    /** Returns whether a network fault can affect a route. The test's node is a target only for the connections within it. */
    private boolean affects(FaultKind kind, List<String> targets, Route route) {
        String test = nodes.test().name();
        if (route.client().equals(route.server())) {
            return targets.contains(route.client()) && (route.client().equals(test) || kind == FaultKind.ERROR_REPLY);
        }
        long ends = Stream.of(route.client(), route.server()).filter(end -> targets.contains(end) && !end.equals(test))
                .count();
        return switch (kind) {
            case LOSS, CORRUPTION, BANDWIDTH, REORDERING -> true;
            case RESET, RESET_ONE_WAY, SILENT_CONNECTION, HOLD, ERROR_REPLY -> ends > 0;
            case PARTITION, PARTITION_ONE_WAY, BRIDGE, MAJORITIES_RING, SLOW_LINK ->
                ends == Math.min(2, targets.size());
            case KILL, POWER_OFF, PAUSE, CLOCK_JUMP, DISK_STALL, DISK_ERROR, SLOW_STATEMENT, ROLLING_RESTART, CUSTOM ->
                false;
        };
    }

    private static String text(Route route) {
        return route.client().equals(route.server()) ? "within " + route.client()
                : route.client() + " to " + route.server();
    }

    private void note(Omission omission, String subject) {
        log.count(omission.counter(subject), 1);
    }
}
