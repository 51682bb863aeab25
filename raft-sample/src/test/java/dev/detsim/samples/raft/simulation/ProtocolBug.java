package dev.detsim.samples.raft.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Textbook mistakes in the Raft protocol. Each is one edit of the sample's source code. */
enum ProtocolBug {
    ACCEPTS_STALE_REPLY("core/RaftCore",
            "request.term() == state.currentTerm() && reply.term() == state.currentTerm()", "true"),
    OBEYS_STALE_LEADER("core/RaftCore", "case LeaderRequest _ when stale ->",
            "case LeaderRequest _ when stale && role instanceof Leader ->"),
    VOTES_TWICE("core/Follower", "boolean granted = free && ", "boolean granted = "),
    FORGETS_VOTE_ON_RESTART("core/PersistentState", "votedFor = recovered.votedFor();",
            "votedFor = RaftStorage.NO_VOTE;"),
    VOTES_FOR_LONGER_LOG("core/ElectionRestriction", "candidate.lastLogTerm() != voter.lastTerm()", "false"),
    COMMITS_EARLIER_TERM("core/CommitRule", " && log.termAt(n) == currentTerm", ""),
    COMMITS_WITHOUT_MAJORITY("core/CommitRule", "(sorted.length - 1) / 2", "sorted.length / 2"),
    IGNORES_PREVIOUS_TERM("core/AppendRule", "log.holds(request.prevLogIndex(), request.prevLogTerm())",
            "request.prevLogIndex() <= log.lastIndex()"),
    COMMITS_UNMATCHED_ENTRIES("core/Follower", "request.leaderCommit(), request.lastNewIndex()",
            "request.leaderCommit(), log.lastIndex()"),
    REPEATS_RETRIED_COMMAND("kv/Sessions", "command.sequence() > latest", "command.sequence() >= latest");

    @SuppressWarnings("ImmutableEnumChecker") // It holds only strings.
    private final SourceEdit edit;

    ProtocolBug(String type, String correct, String wrong) {
        edit = new SourceEdit(type, correct, wrong);
    }

    /** Returns the source code with the bug. */
    String source() throws IOException {
        return edit.source();
    }

    /** Compiles the class with the bug into a directory, which must come first on a class path. */
    void compileTo(Path directory) throws IOException {
        SourceEdit.compile(List.of(edit), directory);
    }
}
