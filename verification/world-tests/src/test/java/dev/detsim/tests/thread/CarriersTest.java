package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Virtual threads run on as many carriers as their process has processors: four in a world, and in the JVM beside it. */
class CarriersTest {
    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "YIELDERS")
    void aWorldHasAsManyAsAJvm(CarrierPrograms program) throws IOException, InterruptedException {
        String real = inJvm(program, "-XX:ActiveProcessorCount=4");
        for (long seed = 0; seed < 10; seed++) {
            assertThat(run(seed, sim -> assertThat(program.opens()).hasToString(real)).failure()).isEmpty();
        }
    }

    /** A JVM with four processors does either, now and then for ever: each carrier looks for work where it found some last. */
    @Tag("slow")
    @Test
    void whoYieldsMayGetTheCarrierAgainAndAgain() {
        Set<Boolean> opened = new HashSet<>();
        for (long seed = 0; seed < 20; seed++) {
            assertThat(run(seed, sim -> opened.add(CarrierPrograms.YIELDERS.opens())).failure()).isEmpty();
        }
        assertThat(opened).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void aPropertyGivesMore() throws IOException, InterruptedException {
        assertThat(inJvm(CarrierPrograms.FOUR_INITIALIZERS, "-D" + PARALLELISM + "=5")).isEqualTo("true");
        assertThat(run(0, sim -> {
            System.setProperty(PARALLELISM, "5");
            assertThat(CarrierPrograms.FOUR_INITIALIZERS.opens()).isTrue();
        }).failure()).isEmpty();
    }

    private static String inJvm(CarrierPrograms program, String option) throws IOException, InterruptedException {
        return AnotherJvm.run(List.of(option), CarrierPrograms.class, List.of(program.name())).succeeded().getLast();
    }

    private static RunResult run(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(RunPlan.of(seed).onProcessors(4)).limited(Duration.ofSeconds(5)), body);
    }

    @Test
    void aDeadlockNamesWhoIsPinnedAndWhere() {
        RunResult run = run(0, sim -> CarrierPrograms.FOUR_INITIALIZERS.opener().join());
        String first =
                "    test/#1 is pinned by the static initializer of dev.detsim.tests.thread.CarrierPrograms$A, and"
                        + " waits in"
                        + " CountDownLatch.await at CarrierPrograms.awaitOpen(CarrierPrograms.java:";
        assertThat(run.failure().orElseThrow()).isInstanceOf(DeadlockError.class)
                .hasMessageStartingWith("deadlock: all threads are blocked, and none of them has a timeout\n"
                        + "all 4 virtual-thread carriers are busy, so test/#5 cannot run\n" + first)
                .hasMessageContaining("    test/#4 is pinned by the static initializer of ");
    }

    @Tag("slow")
    @Test
    void spinnersAreNamedWhenTimeIsOver() {
        RunResult run = run(0, sim -> CarrierPrograms.SPINNERS.opener().join());
        assertThat(run.failure().orElseThrow()).isInstanceOf(TimeLimitError.class)
                .hasMessageContaining("all 4 virtual-thread carriers are busy, so test/#5 cannot run\n"
                        + "    test/#1 is running at CarrierPrograms$");
    }
}
