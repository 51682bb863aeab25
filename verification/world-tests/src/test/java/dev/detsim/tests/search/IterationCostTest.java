package dev.detsim.tests.search;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An iteration of a polling loop takes about as long as on a real machine, even if it accesses no shared memory. */
class IterationCostTest {
    private static final String PLAN = "format 5\nseed 1\nswitches accesses 8 starts 0 others 1\ndelays none";

    private static RunResult run(SimBody body) {
        var run = Worlds.run(RunOptions.of(PlanText.parse(PLAN)), body);
        assertThat(run.failure()).isEmpty();
        return run;
    }

    /** Makes 21,891 calls for 20. */
    private static int fibonacci(int n) {
        return n < 2 ? n : fibonacci(n - 1) + fibonacci(n - 2);
    }

    private static long iterationsIn(long millis, LongConsumer body) {
        long count = 0;
        for (long end = System.nanoTime() + MILLISECONDS.toNanos(millis); System.nanoTime() - end < 0;) {
            body.accept(count++);
        }
        return count;
    }

    @Test
    void callsAndInnerLoopsTakeTime() {
        int[] values = new int[20_000];
        run(_ -> {
            assertThat(iterationsIn(20, _ -> fibonacci(20))).isBetween(900L, 1_000L);
            assertThat(iterationsIn(20, _ -> {
                for (int i = 1; i < values.length; i++) {
                    values[i] = 31 * values[i - 1] + i;
                }
            })).isBetween(950L, 1_100L);
        });
    }

    @Test
    void caughtExceptionsTakeTime() {
        var failures = new AtomicLong();
        run(_ -> assertThat(iterationsIn(2, _ -> {
            try {
                Integer.parseInt("not yet");
            } catch (NumberFormatException e) {
                failures.incrementAndGet();
            }
        })).isBetween(900L, 1_100L));
    }

    /** Without any price, 20 ms pass in 129,000 iterations. */
    @Test
    void someExpensiveIterationsDoNotSetThePriceOfAll() {
        run(_ -> {
            assertThat(iterationsIn(20, i -> fibonacci(i < 100 ? 20 : 1))).isGreaterThan(100_000);
            for (int offset = 15; offset < 20; offset++) {
                int expensive = offset;
                assertThat(iterationsIn(20, i -> fibonacci(i % 1_000 == expensive ? 20 : 1))).isGreaterThan(100_000);
            }
        });
    }

    /** The worker's loop counts as polling too, because the agent cannot see that it sets its own flag. */
    @Test
    void anExpensiveLoopDoesNotMakeTheTimeoutOfACheapOneExpire() {
        run(_ -> {
            var isDone = new AtomicBoolean();
            var items = new AtomicLong();
            Runnable step = () -> isDone.set(items.incrementAndGet() == 2_000);
            var worker = new FutureTask<>(() -> {
                while (!isDone.get()) {
                    step.run();
                }
            }, true);
            Thread.ofPlatform().start(worker);
            Thread.ofPlatform().start(() -> {
                while (!isDone.get()) {
                    fibonacci(20);
                }
            });
            assertThat(worker.get(5, MILLISECONDS)).isTrue();
        });
    }

    @Tag("slow")
    @Test
    void worldsThatRunAtOnceDoNotChangeEachOthersPrices() {
        SimBody body = _ -> {
            Runnable loop = () -> iterationsIn(5, i -> fibonacci(12 + (int) (i % 5)));
            var other = Thread.ofPlatform().start(loop);
            loop.run();
            other.join();
        };
        assertThat(IntStream.range(0, 8).parallel().mapToLong(_ -> run(body).hash())).containsOnly(run(body).hash());
    }

    private static final class Job {
        private int done;
        private volatile boolean isFinished;

        void step() {
            if (++done == 3_000_000) {
                isFinished = true;
            }
        }
    }

    @Test
    void aLoopThatItsCalleeEndsDoesNotTimeOut() {
        run(_ -> {
            var job = new Job();
            var task = new FutureTask<>(() -> {
                while (!job.isFinished) {
                    job.step();
                }
            }, true);
            Thread.ofPlatform().start(task);
            assertThat(task.get(1, SECONDS)).isTrue();
        });
    }
}
