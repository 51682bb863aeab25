package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.kv.Outcome;
import dev.detsim.samples.raft.log.LogEntry;

/** An action of a server that the safety properties depend on. */
sealed interface ServerEvent {
    /** A server's last status before it stopped, and its first status after the restart. */
    record Restarted(RaftStatus before, RaftStatus after) implements ServerEvent {
    }

    /** A vote is on stable storage, so the candidate may count it. */
    record Voted(int voter, long term, int candidate) implements ServerEvent {
    }

    /** A server has won an election. */
    record Elected(int leader, long term) implements ServerEvent {
    }

    /** A server whose current term is {@code term} knows that the entry is committed. The entry may be of an earlier term. */
    record Committed(long term, LogEntry entry) implements ServerEvent {
    }

    /** A server has applied the entry to its state machine. */
    record Applied(LogEntry entry, Outcome outcome) implements ServerEvent {
    }

    /** A server has installed a leader's snapshot. */
    record InstalledSnapshot() implements ServerEvent {
    }
}
