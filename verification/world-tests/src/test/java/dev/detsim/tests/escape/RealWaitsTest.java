package dev.detsim.tests.escape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.access.WorldAccess;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real and simulated waits of one thread have separate parking permits. */
class RealWaitsTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final String WAKEUPS = "wake-ups from outside";

    private static void onRealThread(Sim sim, Runnable action) throws Exception {
        WorldAccess.of(sim).call(() -> {
            Thread.ofPlatform().start(action).join();
            return 0;
        });
    }

    private static RunResult thenPause(SimBody before) {
        return Simulator.seed(0).run(sim -> {
            before.run(sim);
            LockSupport.parkNanos(MINUTE);
        });
    }

    @Test
    void anUnparkDuringARealCallLeavesNoTrace() {
        assertThat(waitForAnObject(true).hash()).isEqualTo(waitForAnObject(false).hash());
    }

    private static RunResult waitForAnObject(boolean isUnparked) {
        return Simulator.seed(0).run(sim -> {
            Thread caller = Thread.currentThread();
            onRealThread(sim, () -> LockSupport.unpark(isUnparked ? caller : null));
            LockSupport.parkNanos(new Object(), MINUTE);
        });
    }

    @Test
    void aLateUnparkDoesNotEndAPause() {
        RunResult run = thenPause(sim -> {
            Thread caller = Thread.currentThread();
            later(sim, () -> LockSupport.unpark(caller));
        });
        assertThat(run.nanos()).isGreaterThan(MINUTE);
        assertThat(run.counters()).doesNotContainKey(WAKEUPS);
    }

    private static void later(Sim sim, Runnable action) {
        new Thread(new FutureTask<>(() -> {
            Thread.sleep(5_000);
            onRealThread(sim, action);
            return 0;
        })).start();
    }

    @Test
    void aRealSleepLeavesNoPermit() {
        assertThat(thenPause(sim -> WorldAccess.of(sim).call(() -> {
            Thread.sleep(0, 1);
            return 0;
        })).nanos()).isGreaterThan(MINUTE);
    }

    @Test
    void aRealWaitKeepsTheSimulatedPermit() {
        assertThat(thenPause(sim -> {
            LockSupport.unpark(Thread.currentThread());
            WorldAccess.of(sim).call(Executors.callable(() -> LockSupport.parkNanos(1)));
        }).nanos()).isLessThan(MINUTE);
    }

    @Test
    void theRealPermitLastsUntilTheNextRealWait() {
        assertThat(thenPause(sim -> {
            Thread caller = Thread.currentThread();
            onRealThread(sim, () -> LockSupport.unpark(caller));
            WorldAccess.of(sim).call(Executors.callable(() -> LockSupport.park()));
        }).nanos()).isGreaterThan(MINUTE);
    }

    @Test
    void aWaitForARealThreadEndsAndIsCounted() {
        RunResult run = Simulator.seed(0).run(sim -> {
            var answer = new CompletableFuture<Integer>();
            later(sim, () -> answer.complete(1));
            assertThat(answer.get(1, TimeUnit.MINUTES)).isOne();
        });
        assertThat(run.nanos()).isLessThan(MINUTE);
        assertThat(run.counters()).containsEntry(WAKEUPS, 1L);
    }

    /** A wait of up to a minute, and the action that ends it. */
    private record Wait(Callable<?> await, Runnable release) {
        static Wait of(String kind) {
            var latch = new CountDownLatch(1);
            var queue = new ArrayBlockingQueue<Integer>(1);
            var task = new FutureTask<>(() -> 1);
            var future = new CompletableFuture<Integer>();
            return switch (kind) {
                case "latch" -> new Wait(() -> latch.await(1, TimeUnit.MINUTES), latch::countDown);
                case "condition" -> new Wait(() -> queue.poll(1, TimeUnit.MINUTES), () -> queue.add(1));
                case "task" -> new Wait(() -> task.get(1, TimeUnit.MINUTES), task);
                default -> new Wait(() -> future.get(1, TimeUnit.MINUTES), () -> future.complete(1));
            };
        }
    }

    @ParameterizedTest
    @CsvSource({"latch,true", "latch,false", "condition,true", "condition,false", "task,true", "task,false",
        "future,true", "future,false"})
    void aLateUnparkEndsOnlyAWaitThatWasReleased(String kind, boolean isReleased) {
        RunResult run = Simulator.seed(0).run(sim -> {
            Thread caller = Thread.currentThread();
            Wait wait = Wait.of(kind);
            later(sim, isReleased ? wait.release() : () -> LockSupport.unpark(caller));
            new FutureTask<>(wait.await()).run();
        });

        assertThat(run.nanos() < MINUTE).isEqualTo(isReleased);
        assertThat(run.counters().containsKey(WAKEUPS)).isEqualTo(isReleased);
    }

    /** The woken thread often runs before its waker has returned from {@code unpark}. */
    @Test
    void theEndOfARealWaitNeverReachesTheNextSimulatedWait() {
        RunResult run = Simulator.seed(0).run(sim -> {
            for (int i = 0; i < 50; i++) {
                WorldAccess.of(sim).call(() -> {
                    var task = new FutureTask<>(() -> 1);
                    Thread.ofPlatform().start(task);
                    return task.get();
                });
                later(sim, Thread::onSpinWait);
                assertThat(new CountDownLatch(1).await(10, TimeUnit.SECONDS)).isFalse();
            }
        });

        assertThat(run.counters()).doesNotContainKey(WAKEUPS);
    }

    @Test
    void aRealThreadCanInterruptAPause() {
        assertThat(thenPause(sim -> later(sim, Thread.currentThread()::interrupt)).nanos()).isLessThan(MINUTE);
    }
}
