package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.Internals;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** Less common ways to wait for another thread, and to call the methods of {@code Thread}. */
class RareWaitsTwinsTest {
    @TwinTest(seeds = 30)
    void uninterruptibleWaitKeepsTheInterrupt(Seen seen) throws InterruptedException {
        for (Lock lock : List.of(new ReentrantLock(), new ReentrantReadWriteLock().writeLock())) {
            Condition changed = lock.newCondition();
            AtomicBoolean isReady = new AtomicBoolean();
            Thread waiter = Thread.currentThread();
            Thread other = new Thread(() -> holding(lock, () -> {
                waiter.interrupt();
                isReady.set(true);
                changed.signal();
            }));
            holding(lock, () -> {
                other.start();
                while (!isReady.get()) {
                    changed.awaitUninterruptibly();
                }
            });
            seen.answer(Thread.interrupted());
            other.join();
        }
    }

    private static void holding(Lock lock, Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    @TwinTest(seeds = 2)
    void pollingOfPipes(Seen seen) throws Exception {
        try (var bytes = new PipedInputStream();
                var chars = new PipedReader();
                var out = new PipedOutputStream(bytes);
                var writer = new PipedWriter(chars);
                var pool = Executors.newSingleThreadExecutor()) {
            Future<?> written = pool.submit(() -> {
                out.write(7);
                writer.write('x');
                return null;
            });
            int polls = 0;
            while (bytes.available() == 0 || !chars.ready()) {
                polls++;
            }
            seen.note(polls);
            seen.answer(bytes.read() + " " + chars.read() + " " + written.get());
        }
    }

    @TwinTest(seeds = 2)
    void inheritedStaticMethods() throws InterruptedException {
        Spinner spinner = new Spinner();
        spinner.start();
        spinner.isStopped = true;
        spinner.join();
        assertThat(spinner.seesItself).isTrue();
    }

    private static final class Spinner extends Thread {
        volatile boolean isStopped;
        boolean seesItself;

        @Override
        public void run() {
            do {
                onSpinWait();
            } while (!isStopped);
            seesItself = currentThread() == this;
        }
    }

    /** The JDK itself calls this method only on the virtual thread below a simulated platform thread. */
    @TwinTest(seeds = 1)
    void clearingTheInterruptOfAPlatformThread(Seen seen) throws Throwable {
        Thread.currentThread().interrupt();
        seen.answer(Internals.call("java.lang.Thread", "getAndClearInterrupt", Thread.currentThread()));
        seen.answer(Thread.interrupted());
    }

    /** The JDK changes a probe after contention with a real thread, which a test cannot arrange. */
    @Test
    void contentionDoesNotChangeTheProbeOfAThread() {
        String random = "java.util.concurrent.ThreadLocalRandom";
        Simulator.seed(1).run(_ -> {
            Object probe = Internals.call(random, "getProbe");
            Internals.call(random, "advanceProbe", probe);
            Internals.call(random, "localInit");
            assertThat(Internals.call(random, "getProbe")).isEqualTo(probe).isNotEqualTo(0);
        });
    }

    @TwinTest(seeds = 1)
    void identityHashThroughASpecialHandle() throws Throwable {
        MethodHandle hash =
                MethodHandles.lookup().unreflectSpecial(Object.class.getMethod("hashCode"), RareWaitsTwinsTest.class);
        assertThat((int) hash.invokeExact(this)).isEqualTo(System.identityHashCode(this));
    }
}
