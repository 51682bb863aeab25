package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three of four seeds of a cluster with faults have few scheduling points in memory. */
@NullMarked
class CoarseSchedulingTest {
    private static final Faults PAUSES = Faults.swarm().only(FaultKind.PAUSE);

    /** A server whose two threads count without a lock. */
    private static final class Counter {
        private volatile int shared;
        private int plain;

        void addTwice(Runnable add) throws InterruptedException {
            var other = Thread.ofPlatform().start(add);
            add.run();
            other.join();
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // This is the bug.
        void addShared(int times) {
            for (int i = 0; i < times; i++) {
                shared++;
            }
        }
    }

    /** Runs a function on one of so many nodes with faults. */
    private static SimBody onServer(int nodes, Callable<?> function) {
        return sim -> {
            var servers = sim.nodes("n", nodes);
            servers.forEach(server -> server.main(() -> new CountDownLatch(1).await()).start());
            sim.faults(PAUSES, servers);
            servers.getFirst().call(function);
        };
    }

    private static int busyThreads() throws InterruptedException {
        var counter = new Counter();
        counter.addTwice(() -> counter.addShared(5_000));
        return counter.shared;
    }

    private static boolean isCoarse(RunResult run) {
        return run.recording().sites().strategy().endsWith("coarse");
    }

    private static List<RunResult> runs(long first, int seeds, UnaryOperator<Simulator> options, SimBody body) {
        return LongStream.range(first, first + seeds).mapToObj(seed -> options.apply(Simulator.seed(seed)).result(body))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -2, 1L << 40})
    void oneOfAnyFourConsecutiveSeedsStaysFineGrained(long first) {
        assertThat(runs(first, 4, same -> same, onServer(3, () -> null))).filteredOn(run -> !isCoarse(run)).hasSize(1);
    }

    @Test
    void coarseSeedsPreemptFarLessOften() {
        var steps = runs(0, 40, options -> options.delays(Delays.NONE), onServer(3, CoarseSchedulingTest::busyThreads))
                .stream()
                .collect(Collectors.partitioningBy(CoarseSchedulingTest::isCoarse,
                        Collectors.averagingLong(RunResult::steps)));

        assertThat(steps.get(true)).isLessThan(Objects.requireNonNull(steps.get(false)) / 10);
    }

    @Test
    void onlyFaultsOnSeveralNodesMakeSeedsCoarse() {
        assertThat(runs(0, 4, same -> same, _ -> busyThreads())).noneMatch(CoarseSchedulingTest::isCoarse);
        assertThat(runs(0, 4, same -> same, onServer(1, () -> null))).noneMatch(CoarseSchedulingTest::isCoarse);
        assertThat(runs(0, 4, options -> options.delays(Delays.ALWAYS), onServer(3, () -> null)))
                .noneMatch(CoarseSchedulingTest::isCoarse);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostUpdateInAServerIsStillFound(boolean isPlain) {
        var results = runs(0, 400, same -> same, onServer(3, () -> {
            var counter = new Counter();
            counter.addTwice(isPlain ? () -> counter.plain++ : () -> counter.addShared(1));
            return assertThat(counter.plain + counter.shared).isEqualTo(2);
        }));

        assertThat(results).anyMatch(run -> !run.passed());
    }

    @Test
    void aSpinLoopLetsTheThreadRunThatItWaitsFor() {
        var results = runs(0, 20, same -> same, onServer(3, () -> {
            var counter = new Counter();
            Thread.ofPlatform().start(() -> counter.addShared(1));
            while (counter.shared == 0) {
                // Only a preemption ends this loop.
            }
            return null;
        }));

        assertThat(results).allMatch(RunResult::passed);
    }

    @Tag("slow")
    @Test
    void aPlanSaysWhetherItsRunWasCoarseAndRepeatsIt(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan.txt");
        SimBody body = onServer(3, CoarseSchedulingTest::busyThreads);
        for (long seed = 0; seed < 24; seed++) {
            var first = Simulator.seed(seed).run(body);
            var recorded = Simulator.seed(seed).planTo(plan).run(body);

            assertThat(Files.readString(plan).contains(" coarse")).isEqualTo(isCoarse(first));
            assertThat(List.of(recorded.hash(), Simulator.plan(plan).run(body).hash())).containsOnly(first.hash());
        }
    }

    @Test
    void aPlanWithoutTheWordStaysFineGrained(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan.txt");
        for (long seed = 0; seed < 4; seed++) {
            Files.writeString(plan,
                    "format 6\noption others inherited\nseed " + seed + "\nswitches accesses 8 starts 4 others 16\n");

            assertThat(isCoarse(Simulator.plan(plan).run(onServer(3, () -> null)))).isFalse();
        }
    }

    /** Some variants of a kept plan leave the rates of preemption to the seed. They must still be able to reproduce a race condition. */
    @Test
    void aVariantOfASeedIsNeverCoarse(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan.txt");
        for (int number = 0; number < 16; number++) {
            Files.writeString(plan, "format 6\noption others inherited\nseed %d\nschedule random variant %d\n"
                    .formatted(number % 4, 1 + number / 4));

            assertThat(isCoarse(Simulator.plan(plan).run(onServer(3, () -> null)))).isFalse();
        }
    }

    @Test
    void thePlanOfThreadsAloneHasNoNewWords(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan.txt");
        for (long seed = 0; seed < 4; seed++) {
            Simulator.seed(seed).planTo(plan).run(_ -> busyThreads());

            assertThat(Files.readString(plan)).doesNotContain("coarse", "throttled");
        }
    }
}
