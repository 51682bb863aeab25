package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.core.RaftListener;
import dev.detsim.samples.raft.kv.Outcome;
import dev.detsim.samples.raft.log.LogEntry;
import dev.detsim.samples.raft.log.Snapshot;
import dev.detsim.samples.raft.simulation.ServerEvent.LogEnd;
import dev.detsim.samples.raft.storage.RaftStorage;
import dev.detsim.samples.raft.storage.RecoveredState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of one run of a server, as its listener and as a wrapper of its storage. A server's statuses do not show all of its
 * votes: it can vote and then enter a later term in the same group commit. Its storage sees every vote.
 */
final class ServerRecorder implements RaftListener, RaftStorage {
    private final int self;
    private final RaftStorage storage;
    private final Consumer<ServerEvent> events;
    private final List<ServerEvent> unsyncedVotes = new ArrayList<>();
    private long currentTerm;
    /** Null between a truncation and the next append. */
    private @Nullable LogEnd logEnd;

    ServerRecorder(int self, RaftStorage storage, Consumer<ServerEvent> events) {
        this.self = self;
        this.storage = storage;
        this.events = events;
    }

    @Override
    public void leaderElected(int id, long term) {
        events.accept(new ServerEvent.Elected(id, term));
    }

    @Override
    public void installed(int id, Snapshot snapshot) {
        events.accept(new ServerEvent.InstalledSnapshot());
    }

    @Override
    public void committed(int id, LogEntry entry) {
        events.accept(new ServerEvent.Committed(currentTerm, entry));
    }

    @Override
    public void applied(int id, LogEntry entry, Outcome outcome) {
        events.accept(new ServerEvent.Applied(entry, outcome));
    }

    /** Also records the recovered vote, because the previous run may have been killed between its fsync and its event. */
    @Override
    public RecoveredState recover() throws IOException {
        RecoveredState state = storage.recover();
        noteTermAndVote(state.currentTerm(), state.votedFor());
        noteLog(state);
        return state;
    }

    @Override
    public void saveTermAndVote(long term, int votedFor) throws IOException {
        storage.saveTermAndVote(term, votedFor);
        noteTermAndVote(term, votedFor);
        if (votedFor != NO_VOTE && logEnd != null) {
            events.accept(new ServerEvent.Voting(new ServerEvent.Voted(self, term, votedFor), logEnd));
        }
    }

    private void noteLog(RecoveredState state) {
        logEnd = new LogEnd(state.snapshot().lastIndex(), state.snapshot().lastTerm());
        noteEntries(state.entries());
    }

    private void noteEntries(List<LogEntry> entries) {
        if (!entries.isEmpty()) {
            logEnd = new LogEnd(entries.getLast().index(), entries.getLast().term());
        }
    }

    private void noteTermAndVote(long term, int votedFor) {
        currentTerm = term;
        if (votedFor != NO_VOTE) {
            unsyncedVotes.add(new ServerEvent.Voted(self, term, votedFor));
        }
    }

    @Override
    public void sync() throws IOException {
        storage.sync();
        unsyncedVotes.forEach(events);
        unsyncedVotes.clear();
    }

    @Override
    public void append(List<LogEntry> entries) throws IOException {
        events.accept(new ServerEvent.Appending(List.copyOf(entries)));
        storage.append(entries);
        noteEntries(entries);
    }

    @Override
    public void truncateFrom(long index) throws IOException {
        storage.truncateFrom(index);
        logEnd = null;
    }

    @Override
    public void replace(RecoveredState state) throws IOException {
        storage.replace(state);
        noteLog(state);
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
