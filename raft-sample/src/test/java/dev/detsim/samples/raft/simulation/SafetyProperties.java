package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.kv.Command;
import dev.detsim.samples.raft.kv.Outcome;
import dev.detsim.samples.raft.log.LogEntry;
import dev.detsim.samples.raft.log.LogView;
import dev.detsim.samples.raft.simulation.ServerEvent.Appending;
import dev.detsim.samples.raft.simulation.ServerEvent.Applied;
import dev.detsim.samples.raft.simulation.ServerEvent.Committed;
import dev.detsim.samples.raft.simulation.ServerEvent.Elected;
import dev.detsim.samples.raft.simulation.ServerEvent.InstalledSnapshot;
import dev.detsim.samples.raft.simulation.ServerEvent.LogEnd;
import dev.detsim.samples.raft.simulation.ServerEvent.Restarted;
import dev.detsim.samples.raft.simulation.ServerEvent.Voted;
import dev.detsim.samples.raft.simulation.ServerEvent.Voting;
import dev.detsim.samples.raft.storage.RaftStorage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks the properties of Figure 3, and the rules of Figure 2 that they depend on, for the servers of one world.
 *
 * <p>A server's thread can be preempted, paused or killed in any code, including this class. It therefore only adds its events to a queue.
 * The checks take the events from there, and must be called from invariants, which run between steps and are never preempted.
 */
final class SafetyProperties {
    private final Queue<ServerEvent> events = new ConcurrentLinkedQueue<>();
    private final Votes votes = new Votes();
    private final Map<Long, Integer> leaderByTerm = new HashMap<>();
    /** The commit index in the first status of each term's leader. */
    private final Map<Long, Long> firstCommitByTerm = new HashMap<>();
    private final Set<LogEntry> writtenEntries = new HashSet<>();
    private final Map<Long, LogEntry> committedByIndex = new HashMap<>();
    /** The last entry that was known to be committed in each term. */
    private final NavigableMap<Long, LogEntry> lastCommittedByTerm = new TreeMap<>();
    private final Map<Long, Applied> appliedByIndex = new HashMap<>();
    /** The last status of each term's leader. */
    private final Map<Long, RaftStatus> leaderStatusByTerm = new HashMap<>();
    private final Map<List<Long>, Applied> firstExecutions = new HashMap<>();
    /** The log of each candidate when it voted for itself. */
    private final Map<Voted, LogEnd> logByCandidacy = new HashMap<>();
    private int elections;
    private int snapshots;
    private boolean stateKept = true;
    private boolean oneVotePerTerm = true;
    private boolean votesRestricted = true;
    private boolean oneLeaderPerTerm = true;
    private boolean sameEntries = true;
    private boolean executedOnce = true;
    private String violation = "";

    /** Describes the first violation that a check has found. */
    String violation() {
        return violation;
    }

    /** Notes a violation, and returns false. */
    boolean violated(String description) {
        violation = violation.isEmpty() ? description : violation;
        return false;
    }

    /** Queues an event. Any thread may call this. */
    void report(ServerEvent event) {
        events.add(event);
    }

    /** Persistent state (Figure 2): a restart loses no term, no vote and no committed entry, and it changes no entry. */
    boolean persistentState() {
        takeEvents();
        return stateKept;
    }

    /** Each server votes for at most one candidate in a term (section 5.2). */
    boolean oneVotePerTerm() {
        takeEvents();
        return oneVotePerTerm;
    }

    /**
     * A server votes only for a candidate whose log is at least as up-to-date as its own (section 5.4.1). Another vote loses an entry only
     * after several further coincidences.
     */
    boolean electionRestriction() {
        takeEvents();
        return votesRestricted;
    }

    /** Election Safety: each term has at most one leader (section 5.2). */
    boolean electionSafety() {
        takeEvents();
        return oneLeaderPerTerm;
    }

    /** State Machine Safety: all servers commit the same entry at an index, and get the same outcome from it (section 5.4.3). */
    boolean stateMachineSafety() {
        takeEvents();
        return sameEntries;
    }

    /**
     * Two rules of Figure 2: a leader has the votes of a majority, and advances its commit index only to entries of its own term. Breaking
     * either one endangers safety, but loses an entry only after several further coincidences.
     */
    boolean leaderRules(RaftStatus leader) {
        takeEvents();
        Long firstCommit = firstCommitByTerm.get(leader.term());
        if (firstCommit == null) {
            firstCommitByTerm.put(leader.term(), leader.commitIndex());
            return votes.elect(leader.id(), leader.term(), leader.cluster())
                    || violated("n" + leader.id() + " leads term " + leader.term()
                            + ", although only " + votes.voters(leader.id(), leader.term(), leader.cluster()) + " of "
                            + leader.cluster().servers().keySet() + " voted for it in that term");
        }
        return leader.commitIndex() == firstCommit || leader.log().termAt(leader.commitIndex()) == leader.term()
                || violated("n" + leader.id() + ", the leader of term " + leader.term()
                        + ", advances its commit index to entry "
                        + leader.commitIndex() + " of term " + leader.log().termAt(leader.commitIndex()));
    }

    /** A leader commits an entry only if a majority has stored it (section 5.3). The cluster may have changed in the same step. */
    boolean committedOnMajority(RaftStatus leader, Supplier<Stream<RaftStatus>> servers) {
        RaftStatus before = leaderStatusByTerm.put(leader.term(), leader);
        if (before == null || before.commitIndex() >= leader.commitIndex()) {
            return true;
        }
        long index = leader.commitIndex();
        List<Integer> holders = servers.get().filter(server -> server.log().holds(index, leader.log().termAt(index)))
                .map(RaftStatus::id).toList();
        return Stream.of(before.cluster(), leader.cluster())
                .anyMatch(cluster -> cluster.isMajority((int) holders.stream().filter(cluster::has).count()))
                || violated("n" + leader.id() + ", the leader of term " + leader.term() + ", commits entry " + index
                        + ", although only " + holders
                        + " have stored it, and the cluster is " + leader.cluster().servers().keySet());
    }

    /** A server follows only the leader that was elected for its current term (section 5.1). */
    boolean followsElectedLeader(RaftStatus server) {
        takeEvents();
        Integer elected = server.leaderId() == 0 ? null : leaderByTerm.get(server.term());
        return server.leaderId() == 0 || (elected != null && elected == server.leaderId())
                || violated("n" + server.id() + " is in term " + server.term() + " and follows n" + server.leaderId()
                        + ", which was not elected in that term");
    }

    /** A retried command of a client session gets the outcome of its first execution (section 8). */
    boolean exactlyOnce() {
        takeEvents();
        return executedOnce;
    }

    /**
     * Leader Completeness: a leader has every entry that was committed in its own term or an earlier one (section 5.4). The term of the
     * entry does not matter. A deposed leader may lack an old entry that a later leader has committed.
     */
    boolean leaderCompleteness(RaftStatus leader) {
        takeEvents();
        for (LogEntry entry : lastCommittedByTerm.headMap(leader.term(), true).values()) {
            if (!leader.log().holds(entry.index(), entry.term())) {
                return violated("n" + leader.id() + " leads term " + leader.term() + " without the committed entry "
                        + entry.index() + " of term " + entry.term()
                        + "; it was elected by " + votes.voters(leader.id(), leader.term(), leader.cluster()));
            }
        }
        return true;
    }

    /**
     * Log Matching: logs that have an entry of the same index and term are identical up to it (section 5.3). By induction over the steps, it
     * is enough to compare the last such entry and the one before it.
     */
    static boolean logMatching(LogView a, LogView b) {
        long first = Math.max(a.firstIndex(), b.firstIndex());
        long last = Math.min(a.lastIndex(), b.lastIndex());
        while (last >= first && a.termAt(last) != b.termAt(last)) {
            last--;
        }
        return last < first || a.get(last).command().equals(b.get(last).command())
                && a.termAt(last - 1) == b.termAt(last - 1);
    }

    /** Returns the number of elections up to the last check. */
    int elections() {
        return elections;
    }

    /** Returns the number of installed snapshots up to the last check. */
    int snapshots() {
        return snapshots;
    }

    /** Processes the queued events, and returns whether there were any. */
    boolean takeEvents() {
        boolean hadEvents = false;
        for (ServerEvent event = events.poll(); event != null; event = events.poll()) {
            hadEvents = true;
            switch (event) {
                case Restarted(var before, var after) -> takeRestart(before, after);
                case Appending(var entries) -> writtenEntries.addAll(entries);
                case Voted vote ->
                    oneVotePerTerm &= votes.add(vote) || violated("n" + vote.voter() + " votes for n" + vote.candidate()
                            + " in term " + vote.term() + ", in which it has already voted for another server");
                case Voting(var vote, var log) -> takeLogAtVote(vote, log);
                case Elected(int leader, long term) -> {
                    elections++;
                    oneLeaderPerTerm &= agrees(leaderByTerm, term, leader)
                            || violated("n" + leaderByTerm.get(term) + " and n" + leader + " are both elected in term "
                                    + term);
                }
                case Committed(long term, var entry) -> takeCommit(term, entry);
                case Applied applied -> takeOutcome(applied);
                case InstalledSnapshot _ -> snapshots++;
            }
        }
        return hadEvents;
    }

    private void takeRestart(RaftStatus before, RaftStatus after) {
        stateKept &= keepsState(before, after) || violated("before its restart, " + before + "; after it, " + after);
        for (LogEntry entry : after.log().from(after.log().firstIndex(), Integer.MAX_VALUE)) {
            stateKept &= writtenEntries.contains(entry)
                    || violated("n" + after.id() + " recovers " + entry + ", which no server has written");
        }
    }

    private void takeLogAtVote(Voted vote, LogEnd own) {
        Voted candidacy = new Voted(vote.candidate(), vote.term(), vote.candidate());
        if (vote.equals(candidacy)) {
            logByCandidacy.put(candidacy, own);
            return;
        }
        LogEnd candidate = logByCandidacy.get(candidacy);
        votesRestricted &= candidate == null || !own.isAheadOf(candidate)
                || violated("n" + vote.voter() + " votes for n" + vote.candidate() + " in term " + vote.term()
                        + ", although its own log ends with " + own + " and the candidate's with " + candidate);
    }

    private void takeCommit(long term, LogEntry entry) {
        sameEntries &= agrees(committedByIndex, entry.index(), entry)
                || violated("a server in term " + term + " commits " + entry
                        + ", although another has committed " + committedByIndex.get(entry.index()));
        lastCommittedByTerm.merge(term, entry, (a, b) -> a.index() >= b.index() ? a : b);
    }

    private void takeOutcome(Applied applied) {
        long index = applied.entry().index();
        boolean isFirst = !appliedByIndex.containsKey(index);
        sameEntries &= agrees(appliedByIndex, index, applied)
                || violated(applied + " differs from " + appliedByIndex.get(index));
        if (isFirst && applied.entry().command() instanceof Command.InSession command
                && applied.outcome() instanceof Outcome.Completed) {
            Applied first = firstExecutions.putIfAbsent(List.of(command.session(), command.sequence()), applied);
            executedOnce &= first == null || first.outcome().equals(applied.outcome())
                    || violated(command + " gives " + first.outcome() + " as entry " + first.entry().index() + ", but "
                            + applied.outcome() + " as entry " + index);
        }
    }

    private static boolean keepsState(RaftStatus before, RaftStatus after) {
        boolean sameVote = after.term() > before.term() || before.votedFor() == RaftStorage.NO_VOTE
                || after.votedFor() == before.votedFor();
        return after.term() >= before.term() && sameVote && after.lastLogIndex() >= before.commitIndex();
    }

    /** Keeps the first value for a key, and returns whether this value equals it. */
    private static <V> boolean agrees(Map<Long, V> firstValues, long key, V value) {
        V first = firstValues.putIfAbsent(key, value);
        return first == null || first.equals(value);
    }
}
