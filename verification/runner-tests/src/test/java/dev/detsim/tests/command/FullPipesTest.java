package dev.detsim.tests.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Command;
import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A helper program blocks while a pipe of its output is full. */
class FullPipesTest {
    private static final int PIPE = 65_536;
    private static final int MUCH = 200_000;

    private static Process start(Sim sim, int output, int errors) throws IOException {
        sim.command("git", _ -> new Command.Result(0, "o".repeat(output), "e".repeat(errors)));
        return new ProcessBuilder("git").start();
    }

    private static void assertDeadlock(String stream, SimBody body) {
        assertThat(Simulator.seed(0).result(body).failure().orElseThrow()).isInstanceOf(DeadlockError.class)
                .hasMessageContaining("command git waits for a reader of the standard " + stream + " of git");
    }

    @Test
    void notReadingAFullPipeIsADeadlock() {
        assertDeadlock("output", sim -> start(sim, PIPE + 1, 0).waitFor());
        assertDeadlock("error", sim -> start(sim, 0, PIPE + 1).onExit().get());
        assertDeadlock("error", sim -> start(sim, MUCH, MUCH).getInputStream().readAllBytes());
        assertDeadlock("output", sim -> start(sim, MUCH, 1).getErrorStream().read());
    }

    @Tag("slow")
    @Simulation(seeds = 10)
    void aThreadForEachPipeGetsAllOutput(Sim sim) throws Exception {
        Process git = start(sim, MUCH, MUCH);
        var errors = new FutureTask<>(git.getErrorStream()::readAllBytes);
        var output = new FutureTask<>(git.getInputStream()::readAllBytes);
        Thread.ofPlatform().start(errors);
        Thread.ofVirtual().start(output);
        assertThat(git.waitFor()).isZero();
        assertThat(errors.get()).hasSize(MUCH);
        assertThat(output.get()).hasSize(MUCH);
    }

    @Simulation(seeds = 3)
    void aBlockedProgramTimesOutAndLeavesOnlyWhatThePipeHolds(Sim sim) throws Exception {
        Process git = start(sim, MUCH, 1);
        assertThat(git.waitFor(5, TimeUnit.SECONDS)).isFalse();
        assertThat(git.getInputStream().available()).isEqualTo(PIPE);
        assertThat(git.destroyForcibly().waitFor()).isEqualTo(137);
        assertThat(git.getInputStream().readAllBytes()).hasSize(PIPE);
        assertThat(git.getErrorStream().read()).isEqualTo(-1);
    }

    @Test
    void onlyAThreadThatFillsTheInputBeforeItReadsMuchOutputGetsAWarning() {
        assertThat(warns(MUCH, MUCH, false)).isTrue();
        assertThat(warns(MUCH, MUCH, true)).isFalse();
        assertThat(warns(PIPE, MUCH, false)).isFalse();
        assertThat(warns(MUCH, PIPE, false)).isFalse();
    }

    private static boolean warns(int input, int output, boolean hasOwnReader) {
        RunResult run = Simulator.seed(0).run(sim -> {
            Process git = start(sim, output, 0);
            var reader = new FutureTask<>(git.getInputStream()::readAllBytes);
            if (hasOwnReader) {
                Thread.ofPlatform().start(reader);
            }
            git.getOutputStream().write(new byte[input]);
            if (!hasOwnReader) {
                reader.run();
            }
            assertThat(reader.get()).hasSize(output);
        });
        return run.counters().keySet().stream().anyMatch(name -> name.contains("that is a deadlock unless"));
    }
}
