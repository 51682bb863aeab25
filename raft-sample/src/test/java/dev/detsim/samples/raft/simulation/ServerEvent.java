package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.kv.Outcome;
import dev.detsim.samples.raft.log.LogEntry;
import java.util.List;

/** An action of a server that the safety properties depend on. */
sealed interface ServerEvent {
    /** A server's last status before it stopped, and its first status after the restart. */
    record Restarted(RaftStatus before, RaftStatus after) implements ServerEvent {
    }

    /** A server is about to write these entries to its storage. */
    record Appending(List<LogEntry> entries) implements ServerEvent {
    }

    /** A vote is on stable storage, so the candidate may count it. */
    record Voted(int voter, long term, int candidate) implements ServerEvent {
    }

    /** A server with this log is casting a vote, which is not on stable storage yet. */
    record Voting(Voted vote, LogEnd log) implements ServerEvent {
    }

    /** The last entry of a log, which may be in its snapshot. */
    record LogEnd(long index, long term) {
        boolean isAheadOf(LogEnd other) {
            return term == other.term ? index > other.index : term > other.term;
        }

        @Override
        public String toString() {
            return "entry " + index + " of term " + term;
        }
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
