package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** The lines that open a deadlock message, up to the thread dump. */
class ThreadSummaryTest {
    @Test
    void theCycleComesFirstAndIdlePoolThreadsShareOneLine() {
        assertThat(summary(sim -> {
            ((ThreadPoolExecutor) Executors.newFixedThreadPool(20, Thread.ofPlatform().name("pool-", 1).factory()))
                    .prestartAllCoreThreads();
            Lock first = new ReentrantLock();
            Lock second = new ReentrantLock();
            Phaser both = new Phaser(2);
            Thread alice = Thread.ofPlatform().name("alice").start(() -> lockBoth(first, second, both));
            Thread.ofPlatform().name("bob").start(() -> lockBoth(second, first, both));
            alice.join();
        })).containsExactly(
                "Wait cycle: test/alice -> test/bob -> test/alice",
                "test/alice waits for a ReentrantLock held by test/bob", "at lockBoth", "at lambda",
                "test/bob waits for a ReentrantLock held by test/alice", "at lockBoth", "at lambda",
                "test/main waits for test/alice to end", "at lambda",
                "Idle threads: test/pool-1, test/pool-2, test/pool-3 and 17 more");
    }

    @Test
    void aConsumerInUserCodeIsNotIdle() {
        assertThat(summary(sim -> new LinkedBlockingQueue<String>().take()))
                .containsExactly("test/main waits in LinkedBlockingQueue.take", "at lambda");
    }

    @Test
    void threadsThatWaitAlikeAreGroupedAndTheRestAreOnlyNamed() {
        assertThat(summary(sim -> {
            for (int i = 0; i < 3; i++) {
                Thread.ofPlatform().name("worker-" + i).start(() -> new Semaphore(0).acquireUninterruptibly());
            }
            Thread.ofPlatform().name("a").start(() -> LockSupport.park("gate"));
            Thread.ofPlatform().name("b").start(() -> LockSupport.park());
            Thread.ofPlatform().name("c").start(() -> LockSupport.park());
            new CountDownLatch(1).await();
        })).containsExactly(
                "test/main waits in CountDownLatch.await", "at lambda",
                "test/worker-0 (and 2 more like it) waits in Semaphore.acquireUninterruptibly", "at lambda",
                "test/a waits in LockSupport.park on a java.lang.String", "at lambda",
                "test/b waits in LockSupport.park", "at lambda",
                "Other threads: test/c");
    }

    private static void lockBoth(Lock outer, Lock inner, Phaser both) {
        outer.lock();
        both.arriveAndAwaitAdvance();
        inner.lock();
    }

    /** Returns the summary's lines, with each frame of this class reduced to its method name. */
    private static List<String> summary(SimBody body) {
        String message = String.valueOf(Simulator.seed(1).result(body).failure().orElseThrow().getMessage());
        return message.lines().skip(1).takeWhile(line -> !line.isEmpty())
                .map(line -> line.replaceFirst("^ +at [^(]*ThreadSummaryTest\\.([a-zA-Z]+).*", "at $1")).toList();
    }
}
