package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.Timer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's thread that computes alone is rarely preempted, but a second thread in its process brings the scheduling points back. */
@Tag("slow")
@SuppressWarnings({"UnnecessaryAsync", "ThreadPriorityCheck"}) // these calls provide scheduling points
class SparsePointsTest {
    private static final String SCHEDULE = "seed 1\nswitches accesses 2 starts 0 others 1\ndelays none";

    private static void compute(int accesses) {
        var sum = new AtomicInteger();
        for (int i = 0; i < accesses; i++) {
            sum.incrementAndGet();
        }
    }

    private static void bootTogether(Sim sim) throws InterruptedException {
        var booted = new CountDownLatch(3);
        for (Node node : sim.nodes("n", 3)) {
            node.main(() -> {
                var timer = new Timer(); // Its thread waits at a monitor, but only for a notification.
                Thread.sleep(1);
                compute(100_000);
                timer.cancel();
                booted.countDown();
            }).start();
        }
        booted.await();
    }

    @Test
    void nodesThatBootTogetherTakeFewSteps() {
        var run = Worlds.run(RunOptions.of(PlanText.parse("format 6\n" + SCHEDULE)), SparsePointsTest::bootTogether);

        assertThat(run.failure()).isEmpty();
        assertThat(run.steps()).isLessThan(6_000);
    }

    /** Publishes a flag before its value, after a long computation during which the reader is ready to run. */
    private static void publishLate(boolean isFixed) throws InterruptedException {
        var isReady = new AtomicBoolean();
        var value = new AtomicInteger();
        var reader = Thread.ofPlatform().start(() -> {
            while (!isReady.get()) {
                Thread.yield();
            }
            assertThat(value).hasValue(1);
        });
        compute(20_000);
        value.set(isFixed ? 1 : 0);
        isReady.set(true);
        value.set(1);
        reader.join();
    }

    /** Delays are off, so that only preemptions can find the race. */
    private static long failingSeeds(Node.Main main, int seeds) {
        return LongStream.range(0, seeds).filter(seed -> !Simulator.seed(seed).delays(Delays.NONE).result(sim -> {
            Node node = sim.node("n").main(main).start();
            sim.eventually("the node's exit", Duration.ofMinutes(1), () -> !node.isRunning());
        }).passed()).count();
    }

    @Test
    void aRaceAfterALongComputationIsFound() {
        assertThat(failingSeeds(() -> publishLate(false), 60)).isGreaterThanOrEqualTo(3);
        assertThat(failingSeeds(() -> publishLate(true), 10)).isZero();
    }

    /** Runs a task in two threads. The second one has waited for a monitor, in which the first one has computed. */
    @SuppressWarnings("WaitNotInLoop") // An early wakeup only leaves out the race.
    private static void afterMonitor(String waiter, Runnable task) throws Exception {
        var monitor = new Object();
        var other = new FutureTask<>(() -> {
            Thread.sleep(waiter.equals("enters") ? 150 : 0);
            synchronized (monitor) {
                if (!waiter.equals("enters")) {
                    monitor.wait(waiter.equals("times out") ? 150 : 10_000);
                }
            }
            task.run();
            return 0;
        });
        Thread.ofPlatform().start(other);
        Thread.sleep(100);
        synchronized (monitor) {
            Thread.sleep(100);
            monitor.notifyAll();
            compute(10_000);
        }
        task.run();
        other.get();
    }

    @ParameterizedTest
    @ValueSource(strings = {"enters", "is notified", "times out"})
    void aRaceWithAThreadThatTheExitFromAMonitorWakesIsFound(String waiter) {
        assertThat(failingSeeds(() -> sellLastSeat(waiter, false), 200)).isBetween(6L, 100L);
        assertThat(failingSeeds(() -> sellLastSeat(waiter, true), 50)).isZero();
    }

    private static void sellLastSeat(String waiter, boolean isFixed) throws Exception {
        var seats = new AtomicInteger(1);
        afterMonitor(waiter,
                isFixed ? () -> seats.compareAndSet(1, 0) : () -> seats.addAndGet(seats.get() > 0 ? -1 : 0));
        assertThat(seats).hasValue(0);
    }
}
