package dev.detsim.samples.raft.simulation;

import dev.detsim.Sim;
import dev.detsim.samples.raft.RaftServer;
import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.core.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link SafetyProperties} as invariants. They depend only on the servers' events and statuses, so they are evaluated after exactly
 * the steps that add an event or change a status. Most steps do neither.
 */
final class SafetyMonitor {
    private final SafetyProperties safety;
    private final @Nullable RaftServer[] servers;
    private final @Nullable RaftStatus[] statuses;
    /** The statuses that the last step has changed. */
    private final List<RaftStatus> changed = new ArrayList<>();
    /** Those of them whose log has changed. */
    private final List<RaftStatus> changedLogs = new ArrayList<>();
    private boolean isDue;

    /** Watches the latest run of each server. The caller keeps {@code servers} up to date. */
    SafetyMonitor(SafetyProperties safety, @Nullable RaftServer[] servers) {
        this.safety = safety;
        this.servers = servers;
        statuses = new RaftStatus[servers.length];
    }

    /** Adds the invariants. They run in this order, so the first one finds the changes for all. */
    void watch(Sim sim) {
        sim.always("persistent state", () -> !findChanges() || explained(safety::persistentState));
        onChange(sim, "election safety", safety::electionSafety);
        onChange(sim, "leader rules", () -> all(changed, server -> server.role() != Role.LEADER
                || (safety.leaderRules(server) && safety.committedOnMajority(server, this::statuses))));
        onChange(sim, "follower rules", () -> all(changed, safety::followsElectedLeader));
        onChange(sim, "state machine safety", safety::stateMachineSafety);
        onChange(sim, "exactly once", safety::exactlyOnce);
        onChange(sim, "one vote per term", safety::oneVotePerTerm);
        onChange(sim, "election restriction", safety::electionRestriction);
        onChange(sim, "leader completeness", this::leaderCompleteness);
        onChange(sim, "log matching", () -> all(changedLogs, this::matchesOtherLogs));
    }

    private void onChange(Sim sim, String name, BooleanSupplier property) {
        sim.always(name, () -> !isDue || explained(property));
    }

    private boolean findChanges() {
        if (isDue) {
            changed.clear();
            changedLogs.clear();
        }
        isDue = safety.takeEvents();
        for (int i = 0; i < servers.length; i++) {
            RaftServer server = servers[i];
            RaftStatus before = statuses[i];
            RaftStatus now = server == null ? null : server.status();
            statuses[i] = now;
            if (now != null && !Objects.equals(now, before)) {
                isDue = true;
                changed.add(now);
                if (before == null || !now.log().equals(before.log())) {
                    changedLogs.add(now);
                }
            }
        }
        return isDue;
    }

    /** Fails with the description of the violation and the status of each server. */
    private boolean explained(BooleanSupplier property) {
        if (!property.getAsBoolean()) {
            throw new AssertionError(
                    statuses().map(RaftStatus::toString)
                            .collect(Collectors.joining("\n", safety.violation() + "\n", "")));
        }
        return true;
    }

    private Stream<RaftStatus> statuses() {
        return Stream.of(statuses).filter(Objects::nonNull);
    }

    private static boolean all(List<RaftStatus> some, Predicate<RaftStatus> rule) {
        for (int i = 0; i < some.size(); i++) {
            if (!rule.test(some.get(i))) {
                return false;
            }
        }
        return true;
    }

    /** Checks unchanged leaders too, because a commit on another server can break this property. */
    private boolean leaderCompleteness() {
        for (RaftStatus server : statuses) {
            if (server != null && server.role() == Role.LEADER && !safety.leaderCompleteness(server)) {
                return false;
            }
        }
        return true;
    }

    private boolean matchesOtherLogs(RaftStatus server) {
        for (RaftStatus other : statuses) {
            if (other != null && other.id() != server.id()
                    && !SafetyProperties.logMatching(server.log(), other.log())) {
                return safety.violated("n" + server.id() + " and n" + other.id()
                        + " have an entry of the same index and term, but differ in it or just before it");
            }
        }
        return true;
    }
}
