package dev.detsim.samples.raft.core;

import dev.detsim.samples.raft.kv.Command;
import dev.detsim.samples.raft.log.LogEntry;
import dev.detsim.samples.raft.log.LogView;
import dev.detsim.samples.raft.message.AppendEntries;
import dev.detsim.samples.raft.message.AppendEntriesReply;
import dev.detsim.samples.raft.message.InstallSnapshot;
import dev.detsim.samples.raft.message.LeaderRequest;
import dev.detsim.samples.raft.message.PeerReply;
import dev.detsim.samples.raft.message.RequestVote;
import dev.detsim.samples.raft.message.RequestVoteReply;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Figure 2, Rules for Servers, Leaders (section 5.3). */
final class Leader implements ServerRole {
    private final RaftCore core;
    private final SortedMap<Integer, Progress> followers = new TreeMap<>();
    private final PendingProposals clients = new PendingProposals();
    /** Followers to send AppendEntries to once this step's own changes are on disk. */
    private final SortedSet<Integer> due = new TreeSet<>();
    private long lastHeartbeat;

    /**
     * "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server"; here with a no-op (section 8).
     */
    Leader(RaftCore core, long now) {
        this.core = core;
        lastHeartbeat = now;
        append(new Command.NoOp());
    }

    @Override
    public Role role() {
        return Role.LEADER;
    }

    @Override
    public int leaderId() {
        return core.self();
    }

    @Override
    public long deadline() {
        return lastHeartbeat + core.timing().heartbeat().toNanos();
    }

    /** "Repeat during idle periods to prevent election timeouts" (section 5.2). */
    @Override
    public void onDeadline(long now) {
        if (core.takesPart() && hearsMajority(now)) {
            due.addAll(followers.keySet());
            lastHeartbeat = now;
        } else {
            core.becomeFollower(now);
        }
    }

    /**
     * "A leader [...] steps down if an election timeout elapses without a successful round of heartbeats to a majority
     * of its cluster; this allows clients to retry their requests with another server" (dissertation, section 6.2).
     */
    private boolean hearsMajority(long now) {
        long since = now - core.timing().electionMax().toNanos();
        long heard = followers.values().stream().filter(follower -> follower.heardSince(since)).count();
        return core.cluster().isMajority((int) heard + ownVote());
    }

    /** "A leader that is removed [...] does not count itself in majorities" (dissertation, section 4.2.2). */
    private int ownVote() {
        return core.cluster().has(core.self()) ? 1 : 0;
    }

    @Override
    public boolean hearsLeader(long now) {
        return true;
    }

    /** "If command received from client: append entry to local log, respond after entry applied to state machine". */
    @Override
    public void propose(Command command, Consumer<ProposalResult> client) {
        boolean changesServers = command instanceof Command.AddServer || command instanceof Command.RemoveServer;
        if (changesServers && !mayChangeServers()) {
            client.accept(new ProposalResult.NotNow());
        } else {
            clients.add(append(command), client);
        }
    }

    /**
     * One change at a time (dissertation, section 4.1), and none before an entry of this term is committed: a change of an
     * earlier leader may still be under way (Ongaro, "bug in single-server membership changes", raft-dev, 2015).
     */
    private boolean mayChangeServers() {
        return !core.changesServers() && core.state().log().termAt(core.commitIndex()) == core.state().currentTerm();
    }

    private long append(Command command) {
        long last = core.state().log().lastIndex();
        core.append(List.of(new LogEntry(last + 1, core.state().currentTerm(), command)));
        SortedSet<Integer> others = core.cluster().others(core.self());
        followers.keySet().retainAll(others);
        others.forEach(peer -> followers.computeIfAbsent(peer, _ -> new Progress(last, lastHeartbeat)));
        due.addAll(others);
        return last + 1;
    }

    @Override
    public void onReply(long now, int peer, PeerReply reply) {
        Progress follower = followers.get(peer);
        if (reply instanceof AppendEntriesReply answer && follower != null) {
            follower.update(now, answer);
            // "If last log index >= nextIndex for a follower: send AppendEntries RPC with log entries starting at
            // nextIndex".
            if (core.state().log().lastIndex() >= follower.nextIndex()) {
                due.add(peer);
            }
        }
    }

    /** This server's own entries count from here on, and only now: they are on its disk. */
    @Override
    public void onSynced() {
        core.commitTo(CommitRule.commitIndex(core.state().log(), core.state().currentTerm(), core.commitIndex(),
                matchIndexes()));
        due.retainAll(followers.keySet());
        due.forEach(this::bringUpToDate);
        due.clear();
    }

    private long[] matchIndexes() {
        long[] indexes = new long[followers.size() + ownVote()];
        int count = 0;
        for (Progress follower : followers.values()) {
            indexes[count++] = follower.matchIndex();
        }
        if (count < indexes.length) {
            indexes[count] = core.state().log().lastIndex();
        }
        return indexes;
    }

    /** "The leader must occasionally send snapshots to followers that lag behind" (section 7). */
    private void bringUpToDate(int peer) {
        LogView log = core.state().log();
        long nextIndex = followers.get(peer).nextIndex();
        core.send(peer, nextIndex < log.firstIndex()
                ? new InstallSnapshot(core.state().currentTerm(), core.self(), log.snapshot())
                : entriesFrom(nextIndex, log));
    }

    private AppendEntries entriesFrom(long nextIndex, LogView log) {
        long prevLogIndex = nextIndex - 1;
        return new AppendEntries(core.state().currentTerm(), core.self(), prevLogIndex, log.termAt(prevLogIndex),
                log.from(nextIndex, core.limits().batchEntries()), core.commitIndex());
    }

    @Override
    public void onApplied(long index, ProposalResult.Applied result) {
        clients.applied(index, result);
    }

    @Override
    public void leave() {
        clients.fail();
    }

    /** It has voted for itself. */
    @Override
    public RequestVoteReply onRequestVote(long now, RequestVote request) {
        return new RequestVoteReply(core.state().currentTerm(), false);
    }

    /** Election Safety (section 5.2): there is no other leader in this term. */
    @Override
    public AppendEntriesReply onLeaderRequest(long now, LeaderRequest request) {
        throw new IllegalStateException("request from server [" + request.leaderId() + "] as leader of term "
                + request.term() + ", which server " + core.self() + " leads: expected one leader a term");
    }
}
