package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.servers.NativeServer;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A traced program behaves as on the real kernel, and sees only what the seed decides. These tests need no server. */
@Machine.Traces
class TracerTest {
    @ParameterizedTest
    @ValueSource(strings = {"spins", "children", "signals", "sockets", "owners", "descriptors", "expirations",
        "backlogs", "cpu_clocks"})
    void aProgramHasItsRealResults(String scenario, @TempDir Path directory) throws Exception {
        String real = Machine.real(directory, Machine.probe(), scenario);
        for (int seed = 0; seed < 5; seed++) {
            assertThat(Machine.simulated(seed, Machine.probe(), scenario)).isNotEmpty().isEqualTo(real);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shuts_down", "closes", "resets", "sends_and_resets"})
    void aConnectionEndsAsOnLinux(String way, @TempDir Path directory) throws Exception {
        assertThat(Machine.simulated(0, Machine.probe(), "endings", way)).hasLineCount(32)
                .isEqualTo(Machine.real(directory, Machine.probe(), "endings", way));
    }

    @Test
    void aScriptHasItsRealResults(@TempDir Path directory) throws Exception {
        String script = """
                mkdir -p "$PWD/a/b" && cd a && for i in $(seq 1500); do : >"b/a-long-name-$i"; done; ls b | wc -l
                echo text >f; ln f hard; ln -s "$PWD/f" soft; mv hard "$PWD/moved"; chmod 640 f; cat soft missing
                stat -c '%s %a %h' f; [ f -ef moved ] && ! [ f -ef b ] && echo same >/dev/stderr
                flock f sh -c 'flock -n f true || echo locked'; cp f copy; rm -r b; ls
                """;
        assertThat(Machine.simulated(0, "sh", "-c", script)).contains("1500", "locked")
                .isEqualTo(Machine.real(directory, "sh", "-c", script));
    }

    @Test
    void onlyTheSeedDecidesWhatAProgramSees() throws Exception {
        assertThat(Machine.simulated(1, Machine.probe(), "observes")).contains("/detsim-server", "time=17356896")
                .isEqualTo(Machine.simulated(1, Machine.probe(), "observes"))
                .isNotEqualTo(Machine.simulated(2, Machine.probe(), "observes"));
        assertThat(Machine.simulated(0, "sh", "-c", "touch c a d b; ls -U")).isEqualTo("a\nb\nc\nd\n");
    }

    /** The expected times follow from clock_nanosleep(2), because a test cannot set the real clock. */
    @ParameterizedTest
    @CsvSource({"sleep, 3600, 10", "condition, 3600, 10", "timer, 3600, 10", "sleep, 20, 30", "condition, -20, 70",
        "timer, -20, 70", "relative, 3600, 50", "monotonic, 3600, 50"})
    void aWaitUntilATimeFollowsTheWallClock(String wait, int jumpSeconds, String seconds) throws Exception {
        String probe = Machine.probe();
        Simulator.seed(0).delays(Delays.NONE).run(sim -> {
            Node node = NativeServer.command(probe, "awaits_time", wait).installOn(sim, sim.node("server")).start();
            Thread.sleep(10_000);
            node.clock(Duration.ofSeconds(jumpSeconds), 0);
            assertThat(node.awaitExit(Duration.ofMinutes(5)).lastWords()).isEqualTo(seconds);
        });
    }

    @Test
    void noReadOfARandomDeviceGetsRealBytes() throws Exception {
        String probe = Machine.probe();
        assertThat(Machine.simulated(1, probe, "random_bytes").lines()).hasSize(4)
                .isEqualTo(Machine.simulated(1, probe, "random_bytes").lines().toList())
                .doesNotContainAnyElementsOf(Machine.simulated(2, probe, "random_bytes").lines().toList());
        assertThatThrownBy(() -> Machine.simulated(1, probe, "sends_random_bytes"))
                .hasMessageContaining("[sendfile] from a random device");
    }

    @Test
    void aLoopThatCountsInMemoryIsNotTakenForASpin() throws Exception {
        assertThat(Machine.simulated(0, Machine.probe(), "counts")).isEqualTo("0");
    }

    @Test
    void theSeedDecidesTheOrderOfThreads() throws Exception {
        String probe = Machine.probe();
        assertThat(LongStream.range(0, 20).mapToObj(seed -> Machine.simulated(seed, probe, "races"))).containsOnly("1",
                "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"spins", "children", "signals", "sockets"})
    void parallelWorldsHaveOneHash(String scenario) throws Exception {
        String probe = Machine.probe();
        assertThat(IntStream.range(0, 6).parallel()
                .mapToLong(
                        _ -> Simulator.seed(3).run(sim -> Machine.run(sim, sim.node("server"), probe, scenario)).hash())
                .distinct()).hasSize(1);
    }

    /** The program prints and sends nothing, so only the digest of its calls can show the difference. */
    @Test
    void aProgramThatBehavesDifferentlyChangesTheHash(@TempDir Path directory) throws IOException {
        String file = directory.resolve("file").toString();
        SimBody body = sim -> Machine.run(sim, sim.node("server"), "sh", "-c", "test -e $0; true", file);
        long before = Simulator.seed(0).run(body).hash();
        Files.createFile(Path.of(file));
        assertThat(Simulator.seed(0).run(body).hash()).isNotEqualTo(before);
    }

    @Test
    void connectionsUseTheSimulatedNetwork() throws Exception {
        String probe = Machine.probe();
        Simulator.seed(0).run(sim -> {
            Node client = sim.node("client");
            assertThat(Machine.run(sim, client, probe, "interfaces"))
                    .isEqualTo("lo=127.0.0.1 eth0=" + client.address().getHostAddress() + " ");
            assertThat(Machine.run(sim, client, probe, "floods", "sink")).contains("unknown host");
            Node sink = sim.node("sink").main(() -> {
                try (var _ = new ServerSocket(7000)) {
                    Thread.sleep(Long.MAX_VALUE);
                }
            }).start().awaitPort(7000, Duration.ofSeconds(5));
            assertThat(Machine.run(sim, client, probe, "floods", "sink")).endsWith(": 0 \nstalled\n");
            sim.network().partition(List.of(client), List.of(sink));
            assertThat(Machine.run(sim, client, probe, "floods", "sink")).contains("Connection timed out");
        });
    }

    @Test
    void aNameIsLookedUpEachTime() {
        Simulator.seed(0).run(sim -> {
            Node client =
                    NativeServer.command("sh", "-c", "for i in 1 2 3; do getent hosts db || echo none; sleep 4; done")
                            .installOn(sim, sim.node("client")).start();
            for (String address : List.of("10.1.0.1", "10.1.0.2")) {
                Thread.sleep(3000);
                sim.network().names().set("db", address);
            }
            assertThat(client.awaitExit(Duration.ofMinutes(1)).lastWords()).containsSubsequence("none", "10.1.0.1",
                    "10.1.0.2");
        });
    }
}
