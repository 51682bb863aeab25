package dev.detsim.samples.raft.core;

import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.kv.Command;
import dev.detsim.samples.raft.log.LogEntry;
import dev.detsim.samples.raft.log.LogView;
import dev.detsim.samples.raft.log.Snapshot;
import dev.detsim.samples.raft.message.AppendEntriesReply;
import dev.detsim.samples.raft.message.LeaderRequest;
import dev.detsim.samples.raft.message.PeerReply;
import dev.detsim.samples.raft.message.PeerRequest;
import dev.detsim.samples.raft.message.RequestVote;
import dev.detsim.samples.raft.message.RequestVoteReply;
import dev.detsim.samples.raft.storage.RaftStorage;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One server's protocol state and the rules that all roles share (Figure 2, Rules for Servers, All Servers). It has no
 * threads, no sockets and no clock: the caller passes in messages and the time, one call at a time, and after a batch
 * of them calls {@link #finishStep()}. Only then may it let replies go out and send {@link #takeOutbox()}: "updated on
 * stable storage before responding to RPCs".
 */
public final class RaftCore {
    private static final Logger LOG = LoggerFactory.getLogger(RaftCore.class);

    /** The bytes of a short entry. */
    private static final int ENTRY_BYTES = 50;

    private final int self;
    private final Timing timing;
    private final Limits limits;
    private final RandomGenerator random;
    private final RaftListener listener;
    private final PersistentState state;
    private final VolatileState progress;
    private Cluster cluster;
    private ServerRole role;
    private SortedMap<Integer, PeerRequest> outbox = new TreeMap<>();
    private volatile RaftStatus status;

    /** A server that starts, as a follower, from what its storage holds. */
    public RaftCore(CoreSetup setup, RaftStorage storage, long now) throws IOException {
        self = setup.self();
        timing = setup.timing();
        limits = setup.limits();
        random = setup.random();
        listener = setup.listener();
        state = new PersistentState(storage);
        progress = new VolatileState(self, setup.cluster(), listener);
        if (state.log().firstIndex() > 1) {
            progress.restore(state.log().snapshot());
        }
        cluster = progress.latestCluster(state.log());
        role = new Follower(this, now);
        status = currentStatus();
    }

    /** Another server calls. */
    public PeerReply onRequest(long now, PeerRequest request) {
        if (request instanceof RequestVote && role.hearsLeader(now)) {
            // A server that was removed may not know it, and stand (dissertation, section 4.2.3).
            return new RequestVoteReply(state.currentTerm(), false);
        }
        enterLaterTerm(now, request.term());
        boolean stale = request.term() < state.currentTerm();
        return switch (request) {
            // Figure 2, both RPCs, step 1: "Reply false if term < currentTerm (5.1)".
            case RequestVote _ when stale -> new RequestVoteReply(state.currentTerm(), false);
            case LeaderRequest _ when stale -> AppendEntriesReply.rejected(state.currentTerm(), 1);
            case RequestVote vote -> role.onRequestVote(now, vote);
            case LeaderRequest leader -> role.onLeaderRequest(now, leader);
        };
    }

    /** A peer answered a request of this server. What it says to one of an earlier term is out of date. */
    public void onReply(long now, int peer, PeerRequest request, PeerReply reply) {
        enterLaterTerm(now, reply.term());
        if (request.term() == state.currentTerm() && reply.term() == state.currentTerm()) {
            role.onReply(now, peer, reply);
        }
    }

    /** A client's command; {@code client} hears, once, what became of it. */
    public void propose(Command command, Consumer<ProposalResult> client) {
        role.propose(command, client);
    }

    /** Lets time pass: does what is due at {@code now}, if anything. */
    public void onTime(long now) {
        if (now - role.deadline() >= 0) {
            role.onDeadline(now);
        }
    }

    /** When {@link #onTime} has something to do next. */
    public long deadline() {
        return role.deadline();
    }

    /** Makes the changes so far durable, then does what had to wait for that, and publishes the status. */
    public void finishStep() {
        state.sync();
        role.onSynced();
        progress.applyCommitted(state.log(), role);
        compact();
        status = currentStatus();
    }

    /** "If the snapshot's size is much smaller than the log's" it pays (dissertation, section 5.1.3). */
    private void compact() {
        Snapshot last = state.log().snapshot();
        long applied = progress.lastApplied() - last.lastIndex();
        if (applied >= Math.max(limits.snapshotEntries(), last.state().length / ENTRY_BYTES)) {
            state.compact(progress.snapshot(state.log()));
        }
    }

    /** The requests to send now, the latest for each peer: an earlier one that was not sent is out of date. */
    public SortedMap<Integer, PeerRequest> takeOutbox() {
        SortedMap<Integer, PeerRequest> requests = outbox;
        outbox = new TreeMap<>();
        return requests;
    }

    /** The state after the last step; may be called by any thread. */
    public RaftStatus status() {
        return status;
    }

    /** This server stops: clients that wait are told. */
    public void stop() {
        role.leave();
    }

    /**
     * All Servers: "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
     * follower".
     */
    private void enterLaterTerm(long now, long term) {
        if (term > state.currentTerm()) {
            state.enterTerm(term, RaftStorage.NO_VOTE);
            followUnknownLeader(now);
        }
    }

    /** A follower's election timer goes on: only a leader or a vote restarts it, not a candidate that cannot win. */
    private void followUnknownLeader(long now) {
        if (role instanceof Follower follower) {
            follower.forgetLeader();
        } else {
            becomeFollower(now);
        }
    }

    Follower becomeFollower(long now) {
        Follower follower = new Follower(this, now);
        become(follower);
        return follower;
    }

    /** Section 5.2: "On conversion to candidate, start election: increment currentTerm, vote for self". */
    void becomeCandidate(long now) {
        state.enterTerm(state.currentTerm() + 1, self);
        Candidate candidate = new Candidate(this, now);
        become(candidate);
        candidate.becomeLeaderOnMajority(now);
    }

    void becomeLeader(long now) {
        listener.leaderElected(self, state.currentTerm());
        become(new Leader(this, now));
    }

    private void become(ServerRole next) {
        role.leave();
        role = next;
        LOG.info("server {} is {} of term {}", self, next.role(), state.currentTerm());
    }

    void append(List<LogEntry> entries) {
        state.append(entries);
        cluster = progress.latestCluster(state.log());
        listener.appended(self, entries);
    }

    void truncateFrom(long index) {
        if (index <= commitIndex()) {
            throw new IllegalStateException("truncating the log from index [" + index + "]: expected an index after "
                    + commitIndex() + ", the last committed");
        }
        state.truncateFrom(index);
        cluster = progress.latestCluster(state.log());
        listener.truncated(self, index);
    }

    void install(Snapshot snapshot) {
        state.compact(snapshot);
        progress.restore(snapshot);
        cluster = progress.latestCluster(state.log());
        listener.installed(self, snapshot);
    }

    void commitTo(long index) {
        progress.commitTo(index, state.log());
    }

    void send(int peer, PeerRequest request) {
        outbox.put(peer, request);
    }

    long drawElectionTimeout() {
        return random.nextLong(timing.electionMin().toNanos(), timing.electionMax().toNanos() + 1);
    }

    PersistentState state() {
        return state;
    }

    long commitIndex() {
        return progress.commitIndex();
    }

    int self() {
        return self;
    }

    /** Who takes part by the whole log, committed or not. */
    Cluster cluster() {
        return cluster;
    }

    /** Whether a change of servers is in the log and not applied yet. */
    boolean changesServers() {
        return !cluster.equals(progress.cluster());
    }

    /** Whether this server may be needed as a leader: until its removal is committed, it is (dissertation, section 4.2.2). */
    boolean takesPart() {
        return cluster.has(self) || progress.cluster().has(self);
    }

    Timing timing() {
        return timing;
    }

    Limits limits() {
        return limits;
    }

    private RaftStatus currentStatus() {
        LogView log = state.log();
        return new RaftStatus(self, role.role(), state.currentTerm(), state.votedFor(), role.leaderId(), cluster,
                progress.commitIndex(), progress.lastApplied(), log);
    }
}
