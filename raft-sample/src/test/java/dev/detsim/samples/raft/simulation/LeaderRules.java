package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.core.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks two rules of Figure 2 on the statuses of the servers. Breaking either one endangers safety, but loses an entry only after several
 * further coincidences.
 */
final class LeaderRules {
    /** The servers that have voted in a term for a candidate. */
    private final Map<Ballot, Set<Integer>> voters = new HashMap<>();
    /** The commit index with which each leader was first seen. */
    private final Map<Ballot, Long> leaders = new HashMap<>();
    /** The last status of each server. Most steps do not change it. */
    private final RaftStatus[] checked;

    private record Ballot(long term, int candidate) {
    }

    /** Creates the rules for servers 1 to {@code servers}. */
    LeaderRules(int servers) {
        checked = new RaftStatus[servers + 1];
    }

    /** Takes note of a server's status, and returns false if the server is a leader that has broken a rule. */
    boolean holdFor(RaftStatus server) {
        if (checked[server.id()] == server) {
            return true;
        }
        checked[server.id()] = server;
        var ballot = new Ballot(server.term(), server.votedFor());
        var supporters = voters.computeIfAbsent(ballot, _ -> new HashSet<>());
        supporters.add(server.id());
        if (server.role() != Role.LEADER) {
            return true;
        }
        Long firstCommit = leaders.putIfAbsent(ballot, server.commitIndex());
        // "If votes received from majority of servers: become leader."
        if (firstCommit == null) {
            return server.cluster().isMajority(supporters.size());
        }
        // A leader advances its commit index only to an N with "log[N].term == currentTerm".
        return server.commitIndex() == firstCommit || server.log().termAt(server.commitIndex()) == server.term();
    }
}
