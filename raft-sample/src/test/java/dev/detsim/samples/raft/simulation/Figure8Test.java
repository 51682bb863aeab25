package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.CallHold;
import dev.detsim.Calls;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.samples.raft.core.Limits;
import dev.detsim.samples.raft.core.Timing;
import dev.detsim.samples.raft.storage.ObservedStorage;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Figure 8 of the Raft paper: an entry of an earlier term is on a majority, and can still be overwritten. The entries are the no-ops with which
 * the leaders begin their terms. Holds decide where they get to, and only the server that is to lead has a short election timeout.
 */
@Tag("slow")
class Figure8Test {
    private static final Timing EAGER = Timing.ofMillis(1000, 5000, 6000, 60_000);
    private static final Timing PATIENT = Timing.ofMillis(1000, 4000, Duration.ofDays(36_500).toMillis(), 60_000);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int SEEDS = 5;

    private volatile int candidate = 1;

    @Simulation(seeds = SEEDS)
    void anEntryOfAnEarlierTermIsNotCommittedByCountingReplicas(Sim sim) throws Exception {
        Calls appends = sim.network().calls("AppendEntries");
        var cluster = SimulatedCluster.start(sim, 5, id -> id == candidate ? EAGER : PATIENT, new Limits(1, 100),
                ObservedStorage::open);
        List<Node> nodes = cluster.nodes();
        Node s1 = nodes.get(0);
        Node s3 = nodes.get(2);
        Node s5 = nodes.get(4);
        sim.eventually("entry 1 is on all servers", MINUTE, () -> cluster.haveApplied(1));

        // (a) S1 leads term 2, and gets its entry 2 only to S2.
        s1.kill();
        List<CallHold> toOthers = nodes.subList(2, 5).stream()
                .map(node -> withText(appends.to(node), "term=2").holdAll()).toList();
        CallHold stored = withText(sim.network().calls("AppendEntriesReply"), "success=true, index=2").holdNext();
        s1.start();
        stored.await();
        crash(s1, toOthers);
        stored.release();

        // (b) S5 wins term 3 with the votes of S3 and S4, and keeps another entry 2 to itself.
        CallHold fromS5 = appends.from(s5).holdAll();
        candidate = 5;
        s5.restart();
        crash(s5, List.of(fromS5));

        // (c) S1 wins term 4, and gets entry 2 to S3, which makes a majority. Its entry 3 reaches only S2.
        CallHold toS4 = appends.to(nodes.get(3)).holdAll();
        stored = withText(sim.network().calls("AppendEntriesReply").from(s3), "success=true, index=2").holdNext();
        CallHold storedByS2 = withText(sim.network().calls("AppendEntriesReply"), "success=true, index=3").holdNext();
        candidate = 1;
        s1.start();
        storedByS2.await();
        storedByS2.release();
        stored.await();
        CallHold toS3 = appends.to(s3).holdAll();
        stored.release();
        Thread.sleep(2000);
        crash(s1, List.of(toS3, toS4));

        // (d) S5 wins again, and overwrites entry 2 everywhere. That is safe only because S1 has not committed it.
        candidate = 5;
        s5.start();
        sim.eventually("S5 commits its entries", MINUTE, () -> cluster.applied(5) >= 3);
        s1.start();
        sim.eventually("all servers apply them", MINUTE, () -> cluster.haveApplied(3));
        assertThat(withText(appends.from(s5).to(s1), "LogEntry[index=2, term=3").list()).isNotEmpty();
    }

    private static Calls withText(Calls calls, String text) {
        return calls.only(call -> call.request().text().contains(text));
    }

    /** Kills a leader once it has tried to replicate, and loses what it has sent. */
    private static void crash(Node leader, List<CallHold> holds) throws InterruptedException {
        for (CallHold hold : holds) {
            hold.await();
        }
        leader.kill();
        holds.forEach(CallHold::drop);
    }

    @Test
    void everySeedFailsWithTheBugThatTheFigureIllustrates(@TempDir Path classes) throws Exception {
        ProtocolBug.COMMITS_EARLIER_TERM.compileTo(classes);
        var lines = AnotherJvm.of(Figure8Test.class).withAgent()
                .classPath(classes + File.pathSeparator + System.getProperty("java.class.path")).run().succeeded();
        assertThat(lines).filteredOn(
                line -> line.contains("n1, the leader of term 4, advances its commit index to entry 2 of term 2"))
                .hasSize(SEEDS);
    }

    /** Prints the failure of each seed. */
    public static void main(String[] args) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).result(new Figure8Test()::anEntryOfAnEarlierTermIsNotCommittedByCountingReplicas)
                    .failure().ifPresent(System.out::println);
        }
    }
}
