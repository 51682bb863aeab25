package dev.detsim.tests.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.detsim.Command;
import dev.detsim.EscapeError;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A test answers the programs that the code under test starts. */
class AnswersTest {
    private static String run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8) + process.waitFor();
    }

    private static Node idle(Sim sim, String name) {
        return sim.node(name).main(() -> Thread.sleep(60_000)).start();
    }

    private static Throwable failure(SimBody body) {
        return Simulator.seed(0).result(body).failure().orElseThrow();
    }

    @Simulation(seeds = 3)
    void aNodesAnswerComesBeforeThatOfTheSimulation(Sim sim) throws Exception {
        sim.command("hostname", _ -> Command.output("any "));
        Node own = idle(sim, "a").command("hostname", arguments -> new Command.Result(3, arguments + " ", "failed "));
        assertThat(own.call(() -> run("/bin/hostname", "-f"))).isEqualTo("[-f] failed 3");
        assertThat(idle(sim, "b").call(() -> run("hostname"))).isEqualTo("any 0");
        assertThat(run("bash", "-c", "hostname && echo 'and more'")).isEqualTo("any and more\n0");
    }

    @Simulation(seeds = 1)
    void theTextOfAProgramIsUtf8(Sim sim) throws Exception {
        sim.command("greet", _ -> new Command.Result(0, "grüße", "größe"));
        var builder = new ProcessBuilder("greet");
        builder.environment().put("ü", "1");
        assertThat(builder.environment().get("ö")).isNull();
        Process greet = builder.start();
        assertThat(greet.inputReader().readLine() + " " + greet.errorReader().readLine()).isEqualTo("grüße größe");
        assertThat(greet.outputWriter()).isSameAs(greet.outputWriter(UTF_8));
    }

    @Simulation(seeds = 1)
    void aMissingProgramCannotStart(Sim sim) throws Exception {
        sim.command("chmod", Command.MISSING);
        assertThatIOException().isThrownBy(() -> run("chmod", "600", "/tmp"))
                .withMessageContaining("No such file or directory");
        assertThat(run("sh", "-c", "chmod 600 /tmp")).endsWith("127");
    }

    @Tag("slow")
    @Simulation(seeds = 3)
    void aSlowProgramTimesOutAndIsDestroyed(Sim sim) throws Exception {
        sim.command("backup", _ -> {
            Thread.sleep(60_000);
            return Command.output("done");
        });
        Process backup = new ProcessBuilder("backup").start();
        assertThat(backup.waitFor(5, TimeUnit.SECONDS)).isFalse();
        backup.destroy();
        assertThat(backup.waitFor()).isEqualTo(143);
        assertThat(backup.getInputStream().read()).isEqualTo(-1);
    }

    @Simulation(seeds = 1)
    void aCommandActsOnTheDiskOfItsNode(Sim sim) throws Exception {
        Node other = idle(sim, "other");
        Path file = Files.createFile(Path.of("/tmp/only-here"));
        assertThat(run("chmod", "400", file.toString())).isEqualTo("0");
        assertThat(other.call(() -> run("chmod", "400", file.toString()))).contains("No such file").endsWith("1");
    }

    @Test
    void aProgramThatDoesNotWaitForItsCommandFails() {
        SimBody hasty = _ -> {
            Path file = Files.createFile(Path.of("/tmp/script"));
            new ProcessBuilder("chmod", "700", file.toString()).start();
            assertThat(Files.getPosixFilePermissions(file)).hasSize(3);
        };
        assertThat(LongStream.range(0, 10)).anyMatch(seed -> !Simulator.seed(seed).result(hasty).passed());
    }

    @Test
    void anAnswerThatThrowsFailsTheTestEvenIfTheProgramHasAHandler() {
        assertThat(failure(sim -> {
            Thread.setDefaultUncaughtExceptionHandler((_, _) -> {});
            sim.command("id", _ -> {
                throw new AssertionError("unexpected call");
            });
            run("id");
        })).hasStackTraceContaining("unexpected call");
    }

    /** The other tests follow this advice, and {@code AdmissionTest} uses the option. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', value = {"setsid,true # setsid true # setsid", "/bin/df,-i,/ # /bin/df -i / # df",
        "sh,-c,echo a; id -gn # id -gn # id", "bash,-c,ls | wc # bash -c ls | wc # bash",
        "sh,-c,echo $HOME # sh -c echo $HOME # sh", "chmod,u+s,/tmp # chmod u+s /tmp # chmod"})
    void anyOtherCommandIsNamedWithTheMethodThatAnswersIt(String words, String line, String name) {
        assertThat(failure(_ -> run(words.split(",", -1)))).isInstanceOf(EscapeError.class).hasMessageContainingAll(
                "[" + line + "]", "node.command(\"" + name + "\", Command.MISSING)",
                "-Ddetsim.natives=dev.detsim.tests.command.\n");
    }

    @Simulation(seeds = 1)
    void aNameWithArgumentsIsRejected(Sim sim) {
        assertThatIllegalArgumentException().isThrownBy(() -> sim.command("df -k", Command.MISSING))
                .withMessageContaining("[df -k]: expected the name of a program");
    }
}
