package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DiskProfile;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A pass names what it has left out, and the search does not stop short of what a fault causes. */
@SuppressWarnings({"AddressSelection", "ThreadPriorityCheck"}) // Addresses and the scheduler are simulated.
class OmissionsTest {
    static class Programs {
        @Simulation(seeds = 1, enumerate = "faults")
        void ignoresOneError(Sim sim) throws Exception {
            saves(sim, true);
        }

        @Simulation(seeds = 1, enumerate = "faults")
        void reportsEachError(Sim sim) throws Exception {
            saves(sim, false);
        }

        @Simulation(seeds = 1, enumerate = "faults")
        void endsBeforeTheRestart(Sim sim) throws Exception {
            runs(sim, () -> {
                assertThat(Files.exists(Path.of("a"))).isEqualTo(Files.exists(Path.of("b")));
                Files.writeString(Path.of("a"), "1");
                Files.writeString(Path.of("b"), "1");
            });
        }

        @Simulation(seeds = 1, enumerate = "faults")
        void restartsSlowly(Sim sim) throws Exception {
            runs(sim, () -> {
                Thread.sleep(sim.now().toMillis() < 100 ? 0 : 30_000);
                new ServerSocket(80).accept();
            });
        }

        @Simulation(seeds = 5, enumerate = "faults")
        void leavesMuchOut(Sim sim) throws Exception {
            sim.node("cache").main(() -> new ServerSocket(80).accept()).start().awaitPort(80, Duration.ofSeconds(5));
            new Socket("cache", 80).close();
            runs(sim, () -> {
                try (var file = new RandomAccessFile("log", "rw")) {
                    file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, 8).putInt(4).putInt(42);
                }
            });
        }

        @Simulation(seeds = 8)
        void hasTwoTargets(Sim sim) throws Exception {
            var nodes = sim.nodes("n", 2);
            nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
            sim.faults(Faults.swarm().only(FaultKind.KILL), nodes);
            Thread.sleep(100);
        }

        @Simulation(seeds = 8)
        void crashesAMinority(Sim sim) throws Exception {
            var nodes = sim.nodes("n", 3);
            nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
            sim.faults(Faults.swarm().only(FaultKind.KILL), nodes);
            Thread.sleep(10_000);
        }

        @Simulation(seeds = 2)
        void crashesAll(Sim sim) throws Exception {
            var nodes = sim.nodes("n", 3);
            nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
            sim.faults(Faults.swarm().only(FaultKind.PAUSE), nodes);
            sim.heal();
            nodes.forEach(Node::powerOff);
        }

        private static void runs(Sim sim, Node.Main main) throws InterruptedException {
            Node node = sim.node("store").main(main);
            sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(node));
            node.start();
            Thread.sleep(100);
        }

        /** Two threads write at once, so the error must go to the call that it was placed before. */
        private static void saves(Sim sim, boolean ignoresErrors) throws Exception {
            Node node = sim.node("store").disk(DiskProfile.XFS).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            sim.faults(Faults.swarm().only(FaultKind.DISK_ERROR), List.of(node));
            boolean isSaved = node.call(() -> {
                new Thread(() -> save("other", false)).start();
                Thread.yield();
                return save("value", ignoresErrors);
            });
            sim.heal();
            assertThat(isSaved ? node.call(() -> Files.readString(Path.of("value"))) : "x").isEqualTo("x");
        }

        private static boolean save(String name, boolean ignoresErrors) {
            try (var file = new FileOutputStream(name)) {
                try {
                    file.write('x');
                } catch (IOException e) {
                    if (!ignoresErrors) {
                        throw e;
                    }
                }
                file.getFD().sync();
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    @Test
    void aSingleDiskErrorIsNotHiddenByTheNext() {
        var found = Outcome.of(Programs.class, "ignoresOneError");

        assertThat(found.failed()).contains(": 1 failed", "1 with single disk error before write");
        assertThat(Outcome.of(Programs.class, "ignoresOneError", "plan", found.plan()).failed())
                .doesNotContain("diverged");
        assertThat(Outcome.of(Programs.class, "reportsEachError").passed()).contains("disk profile: only XFS")
                .doesNotContain("without faults", "mapped");
    }

    @Test
    void aCaseLastsUntilTheNodeHasRestarted() {
        var found = Outcome.of(Programs.class, "endsBeforeTheRestart");

        assertThat(found.failed()).contains(": 2 failed");
        assertThat(Outcome.of(Programs.class, "endsBeforeTheRestart", "plan", found.plan()).failed())
                .doesNotContain("diverged");
    }

    @Test
    void aRestartThatTakesEvenLongerIsNamed() {
        assertThat(Outcome.of(Programs.class, "restartsSlowly").passed()).contains("as far as they ran",
                "ended before store had restarted");
    }

    @Test
    void aSweepStatesHowManyNodesWereDownAtOnce() {
        assertThat(Outcome.of(Programs.class, "crashesAMinority").passed())
                .contains("most nodes down at once: 1 of 3\n");
        assertThat(Outcome.of(Programs.class, "crashesAll").passed()).contains("most nodes down at once: 3 of 3\n");
    }

    @Test
    void aSweepCountsItsCoarseSeeds() {
        assertThat(Outcome.of(Programs.class, "hasTwoTargets").passed()).contains("coarse seeds: 6,");
        assertThat(Outcome.of(Programs.class, "hasTwoTargets", "delays", "always").passed()).doesNotContain("coarse");
    }

    @ParameterizedTest
    @CsvSource({"faults, 1", "off, 5"})
    void searchesAndSweepsNameNodesConnectionsAndMappedFiles(String search, String seeds) {
        assertThat(Outcome.of(Programs.class, "leavesMuchOut", "enumerate", search, "seeds", seeds).passed()).contains(
                "nodes without faults: cache\n", "connections without network faults: test to cache\n",
                "stores to mapped files on: store");
    }
}
