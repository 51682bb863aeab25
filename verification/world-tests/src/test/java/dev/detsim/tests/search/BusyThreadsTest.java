package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads that never wait cost little CPU time, a million iterations for a second, and a livelock is reported with its loop. */
class BusyThreadsTest {
    @Test
    void aThreadThatSpinsWhileTheTestSleepsMakesFewIterations() {
        for (long seed = 0; seed < 8; seed++) {
            Simulator.seed(seed).run(_ -> {
                var isDone = new AtomicBoolean();
                var iterations = new AtomicLong();
                var spinner = Thread.ofPlatform().start(() -> {
                    while (!isDone.get()) {
                        iterations.incrementAndGet();
                    }
                });
                Thread.sleep(1000);
                isDone.set(true);
                spinner.join();

                assertThat(iterations).hasValueLessThan(1_100_000);
            });
        }
    }

    @Test
    void aThreadThatSpinsWhileAnotherIsDelayedMakesFewIterations() {
        var plan = PlanText.parse("format 3\ndelays listed\ndelay test.1/1 at 1 for 1000000000ns\n"
                + "switches accesses 0 starts 0 others 0\nschedule calm");
        var run = Worlds.run(RunOptions.of(plan), _ -> {
            var isDone = new AtomicBoolean();
            long begin = System.nanoTime();
            Thread.ofPlatform().start(() -> isDone.set(true));
            long iterations = 0;
            while (!isDone.get()) {
                iterations++;
            }
            assertThat(System.nanoTime() - begin).isGreaterThan(1_000_000_000);
            assertThat(iterations).isLessThan(1_100_000);
        });
        assertThat(run.failure()).isEmpty();
    }

    /** Otherwise, a test that sleeps until a short job must be done would fail. */
    @Test
    void aShortComputationTakesNoExtraTime() {
        for (long seed = 0; seed < 8; seed++) {
            Simulator.seed(seed).delays(Delays.NONE).run(_ -> {
                var sum = new AtomicLong();
                Thread.ofPlatform().start(() -> LongStream.range(0, 20_000).forEach(_ -> sum.incrementAndGet()));
                Thread.sleep(20);

                assertThat(sum).hasValue(20_000);
            });
        }
    }

    @Tag("slow")
    @Test
    void twoThreadsThatRetryForEverAreReportedWithTheirLoop() {
        var plan = PlanText.parse("format 5\nswitches accesses 2 starts 0 others 1\ndelays none");

        var run = Worlds.run(RunOptions.of(plan), _ -> {
            var owner = new AtomicInteger(1);
            Thread.ofPlatform().name("other").start(() -> acquire(owner));
            acquire(owner);
        });

        assertThat(run.failure().orElseThrow()).isInstanceOf(TimeLimitError.class).hasMessageContainingAll(
                "Probable livelock", "test/other loops through BusyThreadsTest.acquire(",
                "test/main loops through BusyThreadsTest.acquire(");
        assertThat(run.steps()).isLessThan(15_000_000);
    }

    /** At this switch rate, the threads would otherwise preempt each other 20 million times, and count as a livelock. */
    @Tag("slow")
    @Test
    void aLongStressTestPassesAtTheHighestSwitchRate() {
        var plan = PlanText.parse("format 5\nswitches accesses 2 starts 0 others 1\ndelays none");
        var run = Worlds.run(RunOptions.of(plan), _ -> {
            var sum = new AtomicLong();
            Runnable add = () -> LongStream.range(0, 25_000_000).forEach(_ -> sum.incrementAndGet());
            var other = Thread.ofPlatform().start(add);
            add.run();
            other.join();
            assertThat(sum).hasValue(50_000_000);
        });
        assertThat(run.failure()).isEmpty();
        assertThat(run.steps()).isLessThan(4_000_000);
    }

    /** The counter makes the loop look finite, so only the rule for very long work speeds it up. */
    @Tag("slow")
    @Test
    void anEndlessLoopThatLooksFiniteReachesTheTimeLimit() {
        var isDone = new AtomicBoolean();
        var run = Simulator.seed(0).timeLimit(Duration.ofSeconds(5)).result(_ -> {
            for (long i = 0; i < Long.MAX_VALUE && !isDone.get(); i++) {
                Thread.onSpinWait();
            }
        });

        assertThat(run.failure().orElseThrow()).isInstanceOf(TimeLimitError.class).hasMessageContaining("livelock");
    }

    @Test
    void aTestThatOnlySleepsTooLongIsNoLivelock() {
        var run = Simulator.seed(0).result(_ -> Thread.sleep(Duration.ofHours(1)));

        assertThat(run.failure().orElseThrow()).isInstanceOf(TimeLimitError.class).hasMessageNotContaining("livelock");
    }

    private static void acquire(AtomicInteger owner) {
        boolean isAcquired = false;
        while (!isAcquired) {
            isAcquired = owner.compareAndSet(0, 1);
        }
    }
}
