package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.simulation.ServerEvent.Voted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The votes of all servers in all terms. */
final class Votes {
    private final Map<Ballot, Integer> candidates = new HashMap<>();

    private record Ballot(int voter, long term) {
    }

    /** Adds a vote. Returns false if the server has voted for another candidate in the same term (section 5.2). */
    boolean add(Voted vote) {
        Integer earlier = candidates.putIfAbsent(new Ballot(vote.voter(), vote.term()), vote.candidate());
        return earlier == null || earlier == vote.candidate();
    }

    /** Returns whether a majority of the cluster's members has voted for the candidate in the term. */
    boolean elect(int candidate, long term, Cluster cluster) {
        return cluster.isMajority(voters(candidate, term, cluster).size());
    }

    /** Returns the members of the cluster that have voted for the candidate in the term. */
    List<Integer> voters(int candidate, long term, Cluster cluster) {
        return cluster.servers().keySet().stream()
                .filter(voter -> Integer.valueOf(candidate).equals(candidates.get(new Ballot(voter, term)))).toList();
    }
}
