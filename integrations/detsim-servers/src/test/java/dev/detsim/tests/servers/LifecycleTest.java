package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskError;
import dev.detsim.Exit;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.UncaughtError;
import dev.detsim.api.Detsim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.runner.SeedSweep;
import dev.detsim.servers.NativeServer;
import dev.detsim.servers.NativeServerException;
import dev.detsim.servers.common.Programs;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verbs of a node reach its native process, and nothing real outlives a run. */
@Machine.Traces
class LifecycleTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Node startCounter(Sim sim) {
        return NativeServer
                .command("sh", "-c", "trap 'wc -l <ticks; exit' TERM; while :; do echo >>ticks; sleep 10; done")
                .installOn(sim, sim.node("counter")).start();
    }

    /** Returns the tracer of the only server. Call it outside the simulation. */
    private static ProcessHandle tracer() {
        return ProcessHandle.current().children().filter(child -> child.info().command().orElse("").endsWith("/tracer"))
                .findFirst().orElseThrow();
    }

    /** Stops a server that has this handler of SIGTERM, and returns its exit status. */
    private static int stop(Sim sim, String handler) throws InterruptedException {
        Node node = NativeServer.command("sh", "-c", "trap '" + handler + "' TERM; while :; do sleep 10; done")
                .installOn(sim, sim.node("server")).start();
        Thread.sleep(5_000);
        node.stop(MINUTE);
        return node.awaitExit(MINUTE).status();
    }

    @Test
    void filesSurviveAKillAndAPausedServerStandsStill() {
        RunResult run = Simulator.seed(0).run(sim -> {
            Node node = startCounter(sim);
            Thread.sleep(15_000);
            node.pause();
            Thread.sleep(100_000);
            node.resume();
            Thread.sleep(5_000);
            node.restart();
            Thread.sleep(5_000);
            node.stop(MINUTE);
            assertThat(node.awaitExit(MINUTE)).isEqualTo(new Exit(0, "4\n"));
        });
        assertThat(run.counters().keySet()).noneMatch(name -> name.contains("are real"));
    }

    @Test
    void theSweepIsToldWhatItDoesNotCover() {
        RunResult run = Simulator.seed(0).run(sim -> {
            Node node = startCounter(sim);
            node.fail(DiskError.FORCE, 1);
            node.powerOff();
        });
        assertThat(run.counters().toString()).contains("a power failure loses no more", "disk have no effect",
                "does not cover the server sh@");
    }

    @Test
    void aDiskSettingBeforeTheInstallationGetsTheWarning() {
        RunResult run = Simulator.seed(0)
                .run(sim -> NativeServer.command("true").installOn(sim, sim.node("server").quota(1_000_000)));
        assertThat(run.counters().toString()).contains("disk have no effect");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 128, 134})
    void anErrorDuringAStopFailsTheRunUnlessItIsAllowed(int status) {
        assertThatThrownBy(() -> Simulator.seed(0).run(sim -> stop(sim, "echo cannot save; exit " + status)))
                .hasMessageContainingAll("status [" + status + "]", "cannot save");
        Simulator.seed(0).run(sim -> {
            sim.allowUncaught(NativeServerException.class);
            assertThat(stop(sim, "exit " + status)).isEqualTo(status);
        });
    }

    @Test
    void aServerNeedsNoHandlerForAStop() {
        Simulator.seed(0).run(sim -> assertThat(stop(sim, "-")).isEqualTo(143));
    }

    @Test
    void aTracerThatDiesFailsTheRunEvenIfExceptionsAreAllowed() {
        RunResult run = Simulator.seed(0).result(sim -> {
            sim.allowUncaught(Throwable.class);
            startCounter(sim);
            Thread.sleep(5_000);
            WorldAccess.of(sim).call(() -> tracer().destroyForcibly());
            Thread.sleep(MINUTE);
        });
        assertThat(run.failure().orElseThrow()).isInstanceOf(UncaughtError.class)
                .hasMessageContaining("the tracer of the node [counter] has ended");
    }

    @Test
    void aServerThatFailsByItselfFailsTheRun() {
        assertThatThrownBy(() -> Machine.simulated(0, "sh", "-c", "echo corrupt; kill -ABRT $$"))
                .hasMessageContainingAll("status [134]", "corrupt");
        Simulator.seed(0).run(sim -> {
            assertThatThrownBy(() -> NativeServer.command("true").start(sim, "daemon", 80))
                    .hasMessageContaining("foreground");
            assertThatThrownBy(() -> NativeServer.command("sleep", "999").start(sim, "deaf", 80))
                    .hasMessageContaining("did not listen on the port [80]");
            assertThatThrownBy(() -> NativeServer.command("true").setUp("cat", "absent").start(sim, "unprepared", 80))
                    .hasMessageContainingAll("set-up failed", "No such file");
        });
    }

    @Test
    void eachNodeGetsItsOwnCopyOfTheSetUp() {
        var server = NativeServer.command("sh", "-c", "echo $WORD >>data; cat data").file("a/b", "first\n")
                .variable("WORD", "second").setUp("cp", "a/b", "data");
        Simulator.seed(0).run(sim -> {
            for (Node node : sim.nodes("server", 2)) {
                assertThat(server.installOn(sim, node).start().awaitExit(MINUTE).lastWords())
                        .isEqualTo("first\nsecond\n");
            }
        });
    }

    @Test
    void aRunLeavesNoProcessOrFile() {
        var processes = new ArrayList<ProcessHandle>();
        var directories = new ArrayList<Path>();
        Simulator.seed(0).run(sim -> {
            startCounter(sim);
            Thread.sleep(5_000);
            WorldAccess.of(sim).call(() -> {
                ProcessHandle tracer = tracer();
                processes.addAll(Stream.concat(Stream.of(tracer), tracer.descendants()).toList());
                return directories.add(Path.of("/proc/" + tracer.pid() + "/cwd").toRealPath());
            });
        });
        assertThat(processes).hasSize(3).noneMatch(ProcessHandle::isAlive);
        assertThat(directories).hasSize(1).noneMatch(Files::exists);
    }

    @Tag("slow")
    @Test
    void nothingOutlivesAKilledJvm(@TempDir Path temporary) throws Exception {
        Process jvm = startJvm(LifecycleTest.class, temporary);
        assertThat(jvm.inputReader().lines().anyMatch("running"::equals)).isTrue();
        List<ProcessHandle> processes = jvm.descendants().toList();
        assertThat(processes).hasSize(4);

        jvm.destroyForcibly();

        for (ProcessHandle process : processes) {
            process.onExit().get(2, TimeUnit.MINUTES);
        }
        assertThat(temporary).isEmptyDirectory();
    }

    @Tag("slow")
    @Test
    void aSystemThatForbidsTracingGetsTheRemedy() throws Exception {
        Process jvm = startJvm(LifecycleTest.class, Path.of(System.getProperty("java.io.tmpdir")), Machine.probe(),
                "without_ptrace");
        jvm.getOutputStream().close();
        assertThat(Programs.output(jvm)).contains("EscapeError", "[ptrace] fails", "--cap-add=SYS_PTRACE")
                .doesNotContain("Detsim.escape");
    }

    /** A fault search usually has one seed, and one seed gets no summary. */
    @Tag("slow")
    @Test
    void aSweepOfOneSeedWarnsToo() throws Exception {
        assertThat(Programs.output(startJvm(OneSeed.class, Path.of(System.getProperty("java.io.tmpdir")))))
                .containsOnlyOnce("warning: the files of a native server are real, so a power failure");
    }

    static final class OneSeed {
        private OneSeed() {
        }

        public static void main(String[] args) {
            SeedSweep.seeds(1).races("off").run(sim -> startCounter(sim).powerOff());
        }
    }

    private static Process startJvm(Class<?> main, Path temporary, String... wrapper) throws IOException {
        return AnotherJvm.of(main).under(wrapper).withOwnOptions().options("-Djava.io.tmpdir=" + temporary).start();
    }

    public static void main(String[] args) {
        Simulator.seed(0).run(sim -> {
            startCounter(sim);
            Thread.sleep(5_000);
            Detsim.escape("wait for the signal", () -> {
                System.out.println("running");
                return System.in.read();
            });
        });
    }
}
