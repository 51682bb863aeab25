package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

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

    private final String type;
    private final String correct;
    private final String wrong;

    ProtocolBug(String type, String correct, String wrong) {
        this.type = type;
        this.correct = correct;
        this.wrong = wrong;
    }

    /** Returns the source code with the bug. */
    String source() throws IOException {
        String source = Files.readString(Path.of("src/main/java/dev/detsim/samples/raft", type + ".java"));
        assertThat(source).containsOnlyOnce(correct);
        return source.replace(correct, wrong);
    }

    /** Compiles the class with the bug into a directory, which must come first on a class path. */
    void compileTo(Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve(Path.of(type + ".java").getFileName()), source());
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-proc:none", "-g", "-cp",
                System.getProperty("java.class.path"), "-d", directory.toString(), file.toString())).isZero();
    }
}
