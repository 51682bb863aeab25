package dev.detsim.tests.escape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Real and simulated waits of one thread have separate parking permits. */
class RealWaitsTest {
    private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
    private static final String WAKEUPS = "wake-ups from outside";

    private static void onRealThread(Sim sim, Runnable action) throws Exception {
        sim.integration().call(() -> {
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
        assertThat(thenPause(sim -> sim.integration().call(() -> {
            Thread.sleep(0, 1);
            return 0;
        })).nanos()).isGreaterThan(MINUTE);
    }

    @Test
    void aRealWaitKeepsTheSimulatedPermit() {
        assertThat(thenPause(sim -> {
            LockSupport.unpark(Thread.currentThread());
            sim.integration().call(Executors.callable(() -> LockSupport.parkNanos(1)));
        }).nanos()).isLessThan(MINUTE);
    }

    @Test
    void theRealPermitLastsUntilTheNextRealWait() {
        assertThat(thenPause(sim -> {
            Thread caller = Thread.currentThread();
            onRealThread(sim, () -> LockSupport.unpark(caller));
            sim.integration().call(Executors.callable(() -> LockSupport.park()));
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

    @Test
    void aRealThreadCanInterruptAPause() {
        assertThat(thenPause(sim -> later(sim, Thread.currentThread()::interrupt)).nanos()).isLessThan(MINUTE);
    }
}
