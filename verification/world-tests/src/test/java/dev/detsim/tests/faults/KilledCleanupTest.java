package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** A kill releases locks, but runs no other cleanup that could hide a bug. */
class KilledCleanupTest {
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean isCleanedUp;

    private static void killAfterASecond(Node.Main main) {
        assertThat(Worlds.run(RunOptions.of(RunPlan.of(0)), sim -> {
            var node = sim.node("victim").main(main);
            node.start();
            Thread.sleep(1000);
            node.kill();
        }).failure()).isEmpty();
    }

    @Test
    void aFinallyBlockThatOnlySynchronizesDoesNotRun() {
        killAfterASecond(() -> {
            try {
                Thread.sleep(60_000);
            } finally {
                synchronized (this) {
                    isCleanedUp = true;
                }
            }
        });
        assertThat(isCleanedUp).isFalse();
    }

    @Test
    void anUnlockAfterAFinallyBlockDoesNotMakeItRun() {
        killAfterASecond(() -> {
            assertThat(lock.tryLock()).isTrue();
            assertThat(lock.tryLock()).isTrue();
            try {
                Thread.sleep(60_000);
            } finally {
                isCleanedUp = lock.getHoldCount() > 0;
            }
            lock.unlock();
        });
        assertThat(isCleanedUp).isFalse();
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void aLockThatALiveThreadHasLeakedStaysHeld() {
        killAfterASecond(() -> {
            Thread.ofPlatform().start(lock::lock).join();
            Thread.sleep(60_000);
        });
        assertThat(lock.isLocked()).isTrue();
    }
}
