package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.cluster.Endpoint;
import dev.detsim.samples.raft.core.RaftStatus;
import dev.detsim.samples.raft.core.Role;
import dev.detsim.samples.raft.kv.Command;
import dev.detsim.samples.raft.kv.Operation;
import dev.detsim.samples.raft.kv.Outcome;
import dev.detsim.samples.raft.kv.Result;
import dev.detsim.samples.raft.log.LogEntry;
import dev.detsim.samples.raft.log.RaftLog;
import dev.detsim.samples.raft.log.Snapshot;
import dev.detsim.samples.raft.simulation.ServerEvent.Committed;
import dev.detsim.samples.raft.simulation.ServerEvent.Voted;
import dev.detsim.samples.raft.storage.FileStorage;
import dev.detsim.samples.raft.storage.RaftStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks accept rare histories that Raft allows, and reject similar ones that it forbids. */
class SafetyChecksTest {
    private static final Cluster CLUSTER = new Cluster(new TreeMap<>(
            Map.of(1, new Endpoint("n1", 7000), 2, new Endpoint("n2", 7000), 3, new Endpoint("n3", 7000))));
    private final SafetyProperties safety = new SafetyProperties();

    @Test
    void aVoteCountsAlthoughTheVoterLeavesTheTermInTheSameGroupCommit(@TempDir Path disk) throws IOException {
        safety.report(new Voted(1, 6, 1));
        try (var voter = start(2, disk)) {
            voter.saveTermAndVote(6, 1);
            voter.saveTermAndVote(12, RaftStorage.NO_VOTE);
            voter.sync();
        }

        assertThat(safety.leaderRules(leader(6, 0))).isTrue();
    }

    @Test
    void aVoteDoesNotCountBeforeItsFsync(@TempDir Path disk) throws IOException {
        safety.report(new Voted(1, 6, 1));
        try (var voter = start(2, disk)) {
            voter.saveTermAndVote(6, 1);
        }

        assertThat(safety.leaderRules(leader(6, 0))).isFalse();
    }

    @Test
    void aVoteCountsIfItsServerWasKilledRightAfterTheFsync(@TempDir Path disk) throws IOException {
        safety.report(new Voted(1, 6, 1));
        try (var unrecorded = new FileStorage(disk)) {
            unrecorded.recover();
            unrecorded.saveTermAndVote(6, 1);
            unrecorded.sync();
        }
        try (var voter = start(2, disk)) {
            voter.sync();
        }

        assertThat(safety.leaderRules(leader(6, 0))).isTrue();
    }

    @Test
    void votesFromOtherTermsOrFromOutsideTheClusterDoNotCount() {
        List.of(new Voted(1, 6, 1), new Voted(2, 5, 1), new Voted(3, 6, 3), new Voted(4, 6, 1)).forEach(safety::report);

        assertThat(safety.leaderRules(leader(6, 0))).isFalse();
    }

    @Test
    void aSecondVoteInATermIsFoundEvenAfterALaterTerm() {
        List.of(new Voted(2, 6, 1), new Voted(2, 6, 1), new Voted(2, 7, 3)).forEach(safety::report);
        assertThat(safety.oneVotePerTerm()).isTrue();

        safety.report(new Voted(2, 6, 3));
        assertThat(safety.oneVotePerTerm()).isFalse();
    }

    @Test
    void aServerVotesOnlyForALogThatIsAsUpToDateAsItsOwn(@TempDir Path disks) throws IOException {
        try (var candidate = start(1, disks.resolve("1"));
                var behind = start(2, disks.resolve("2"));
                var ahead = start(3, disks.resolve("3"))) {
            candidate.append(List.of(entry(1, 1), entry(2, 3)));
            candidate.saveTermAndVote(6, 1);
            behind.append(List.of(entry(1, 1), entry(2, 2), entry(3, 2)));
            behind.saveTermAndVote(6, 1);
            assertThat(safety.electionRestriction()).isTrue();

            ahead.append(List.of(entry(1, 4)));
            ahead.saveTermAndVote(6, 1);
            assertThat(safety.electionRestriction()).isFalse();
            assertThat(safety.violation()).contains("its own log ends with entry 1 of term 4");
        }
    }

    @Test
    void aVoteIsJudgedByTheLogThatItsServerHadThen(@TempDir Path disks) throws IOException {
        try (var candidate = start(1, disks.resolve("1")); var voter = start(2, disks.resolve("2"))) {
            candidate.saveTermAndVote(6, 1);
            voter.saveTermAndVote(6, 1);
            voter.append(List.of(entry(1, 6)));
            voter.sync();
        }
        try (var restarted = start(2, disks.resolve("2"))) {
            restarted.sync();
        }

        assertThat(safety.electionRestriction()).isTrue();
    }

    @Test
    void aRestartRecoversOnlyEntriesThatWereWritten() {
        safety.report(new ServerEvent.Appending(List.of(entry(1, 6))));
        safety.report(new ServerEvent.Restarted(follower(6, 0), follower(6, 0, entry(1, 6))));
        assertThat(safety.persistentState()).isTrue();

        var damaged = new LogEntry(1, 6, new Command.OpenSession());
        safety.report(new ServerEvent.Restarted(follower(6, 0), follower(6, 0, damaged)));
        assertThat(safety.persistentState()).isFalse();
    }

    @Test
    void aLeaderCommitsOnlyEntriesOfItsOwnTerm() {
        List.of(new Voted(1, 6, 1), new Voted(2, 6, 1)).forEach(safety::report);
        LogEntry[] log = {entry(1, 5), entry(2, 6)};

        assertThat(safety.leaderRules(leader(6, 0, log))).isTrue();
        assertThat(safety.leaderRules(leader(6, 1, log))).isFalse();
        assertThat(safety.leaderRules(leader(6, 2, log))).isTrue();
    }

    @Test
    void aDeposedLeaderMayLackAnOldEntryThatALaterLeaderCommitted(@TempDir Path disk) throws IOException {
        try (var laterLeader = start(2, disk)) {
            laterLeader.saveTermAndVote(15, 2);
            laterLeader.committed(2, entry(1, 12));
        }

        assertThat(safety.leaderCompleteness(leader(14, 0, entry(1, 14)))).isTrue();
        assertThat(safety.leaderCompleteness(leader(16, 0, entry(1, 14)))).isFalse();
    }

    @Test
    void aDeposedLeaderMustHaveWhatWasCommittedBeforeItsTerm() {
        List.of(new Committed(12, entry(1, 12)), new Committed(15, entry(2, 15))).forEach(safety::report);

        assertThat(safety.leaderCompleteness(leader(14, 0, entry(1, 12)))).isTrue();
        assertThat(safety.leaderCompleteness(leader(14, 0, entry(1, 14)))).isFalse();
    }

    @Test
    void aCommitNeedsTheEntryOnAMajority() {
        LogEntry[] log = {entry(1, 6), entry(2, 6)};
        assertThat(safety.committedOnMajority(leader(6, 0, log), Stream::empty)).isTrue();
        assertThat(safety.committedOnMajority(leader(6, 1, log),
                () -> Stream.of(leader(6, 1, log), follower(6, 1, log[0])))).isTrue();
        assertThat(safety.committedOnMajority(leader(6, 2, log),
                () -> Stream.of(leader(6, 2, log), follower(6, 1, log[0])))).isFalse();
        assertThat(safety.violation()).contains("commits entry 2, although only [1] have stored it");
    }

    @Test
    void aServerFollowsOnlyTheLeaderOfItsOwnTerm() {
        safety.report(new ServerEvent.Elected(1, 6));
        assertThat(List.of(follower(6, 1), follower(7, 0))).allMatch(safety::followsElectedLeader);
        assertThat(List.of(follower(6, 3), follower(7, 1))).noneMatch(safety::followsElectedLeader);
    }

    @Test
    void aRetriedCommandKeepsItsFirstOutcome() {
        var command = new Command.InSession(1, 1, new Operation.Get("k"));
        var absent = new Outcome.Completed(new Result.Absent());
        safety.report(new ServerEvent.Applied(new LogEntry(2, 1, command), absent));
        safety.report(new ServerEvent.Applied(new LogEntry(3, 1, command), absent));
        assertThat(safety.exactlyOnce()).isTrue();
        safety.report(
                new ServerEvent.Applied(new LogEntry(4, 1, command), new Outcome.Completed(new Result.Found("v"))));
        assertThat(safety.exactlyOnce()).isFalse();
    }

    private static RaftStatus follower(long term, int leaderId, LogEntry... log) {
        return new RaftStatus(2, Role.FOLLOWER, term, 0, leaderId, CLUSTER, 0, 0,
                new RaftLog(Snapshot.none(), List.of(log)).view());
    }

    private ServerRecorder start(int id, Path disk) throws IOException {
        var recorder = new ServerRecorder(id, new FileStorage(disk), safety::report);
        recorder.recover();
        return recorder;
    }

    private static RaftStatus leader(long term, long commitIndex, LogEntry... log) {
        return new RaftStatus(1, Role.LEADER, term, 1, 1, CLUSTER, commitIndex, commitIndex,
                new RaftLog(Snapshot.none(), List.of(log)).view());
    }

    private static LogEntry entry(long index, long term) {
        return new LogEntry(index, term, new Command.NoOp());
    }
}
