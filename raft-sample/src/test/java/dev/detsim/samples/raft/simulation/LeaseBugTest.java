package dev.detsim.samples.raft.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.samples.raft.client.ClientTiming;
import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.samples.raft.storage.FileStorage;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.workload.KeyValueWorkload;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Default faults find a leader that answers reads under a lease, and counts that lease from the replies of its followers. The followers count
 * from the requests, so they elect another leader too early if the replies were slow.
 */
class LeaseBugTest {
    private static final int SEEDS = 500;
    /** The two leases overlap for less than 150 ms. A client that waited longer for the old leader would reach the new one too late. */
    private static final ClientTiming TIMING =
            new ClientTiming(Duration.ofSeconds(2), Duration.ofMillis(50), Duration.ofMillis(5));
    private static final List<SourceEdit> EDITS = List.of(
            new SourceEdit("kv/KeyValueStateMachine", "private Outcome open(", """
                    public Outcome peek(Command get) {
                        return new Outcome.Completed(map.execute(((InSession) get).operation()));
                    }
                    private Outcome open("""),
            new SourceEdit("core/VolatileState", "long lastApplied() {",
                    "Outcome read(Command get) { return stateMachine.peek(get); } long lastApplied() {"),
            new SourceEdit("core/Leader", "private boolean hearsMajority(long now) {", """
                    boolean holdsLease() {
                        long since = System.nanoTime() - core.timing().electionMin().toNanos();
                        long heard = followers.values().stream().filter(follower -> follower.heardSince(since)).count();
                        return core.cluster().isMajority((int) heard + ownVote());
                    }
                    private boolean hearsMajority(long now) {"""),
            new SourceEdit("core/RaftCore", "role.propose(command, client);", """
                    if (role instanceof Leader leader && state.log().termAt(commitIndex()) == state.currentTerm()
                            && command instanceof Command.InSession(_, _, dev.detsim.samples.raft.kv.Operation.Get _)
                            && leader.holdsLease()) {
                        client.accept(new ProposalResult.Applied(progress.read(command)));
                    } else {
                        role.propose(command, client);
                    }"""));

    @Test
    void editsStillFitTheSource() throws IOException {
        for (var edit : EDITS) {
            assertThat(edit.source()).isNotEmpty();
        }
    }

    @Tag("slow")
    @Test
    void isFound(@TempDir Path classes) throws Exception {
        SourceEdit.compile(EDITS, classes);
        var lines = AnotherJvm.of(LeaseBugTest.class).withAgent()
                .classPath(classes + File.pathSeparator + System.getProperty("java.class.path")).run().succeeded()
                .stream().filter(line -> line.startsWith("result: ")).toList();
        System.out.println(lines);
        assertThat(lines).singleElement().asString().contains("not linearizable");
    }

    /** Prints the first seed that fails. */
    public static void main(String[] args) {
        LongStream.range(0, SEEDS)
                .mapToObj(seed -> Simulator.seed(seed).timeLimit(Duration.ofSeconds(60)).result(LeaseBugTest::run))
                .filter(run -> !run.passed()).findFirst()
                .ifPresent(run -> System.out.println("result: seed " + run.seed() + " " + run.failure().orElseThrow()));
    }

    /** Each client first asks its own server, and follows redirects to the leader. */
    static void run(Sim sim) throws Exception {
        var cluster = SimulatedCluster.start(sim, 3, FileStorage::new);
        sim.faults(Faults.swarm(), cluster.nodes());
        new KeyValueWorkload(client -> new KeyValueClient(
                new RaftClient(List.of(requireNonNull(cluster.endpoints().get(client + 1))), TIMING)))
                .servers(cluster.nodes()).operations(200).duration(Duration.ofSeconds(5))
                .recovery(Duration.ofSeconds(5))
                .neverHappened(RaftClientException.NotApplied.class::isInstance).run(sim);
    }
}
