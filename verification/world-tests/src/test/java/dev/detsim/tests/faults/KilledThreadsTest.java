package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/** A thread that was killed, by a fault or since the run is over, does nothing more that anybody can see. */
class KilledThreadsTest {
    private static final int SEEDS = 20;

    private static void passes(int seeds, SimBody body) {
        for (int seed = 0; seed < seeds; seed++) {
            RunResult r = Simulator.seed(seed).run(body);
            assertThat(r.leftovers()).as("seed " + seed).isEmpty();
        }
    }

    @Test
    void aWorkerThatCatchesExceptionsEndsWithTheRun() {
        passes(SEEDS, sim -> {
            LinkedBlockingQueue<Runnable> queue = new LinkedBlockingQueue<>();
            List<Exception> log = new ArrayList<>();
            new Thread(() -> {
                while (true) {
                    try {
                        queue.take().run();
                    } catch (Exception e) {
                        log.add(e);
                    }
                }
            }).start();
            queue.add(() -> {
            });
            Thread.sleep(1);
        });
    }

    /** The first thread takes the lock back whatever happens, and ends before the one that has it. */
    @Test
    void aThreadEndsThoughAnotherHasTheLockOfItsCondition() {
        passes(SEEDS, sim -> {
            ReentrantLock lock = new ReentrantLock();
            Condition changed = lock.newCondition();
            new Thread(() -> locked(lock, () -> changed.awaitNanos(1_000_000))).start();
            Thread.sleep(0, 500_000);
            new Thread(() -> locked(lock, () -> {
                Thread.sleep(1_000);
                return null;
            })).start();
            Thread.sleep(10);
        });
    }

    private static void locked(ReentrantLock lock, Callable<?> action) {
        lock.lock();
        try {
            action.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void aWorkerThatCatchesEverythingEndsWithTheRun() {
        passes(SEEDS, sim -> {
            AtomicInteger caught = new AtomicInteger();
            new Thread(() -> {
                while (true) {
                    try {
                        Thread.sleep(10);
                    } catch (Throwable e) {
                        caught.incrementAndGet();
                    }
                }
            }).start();
            Thread.sleep(1);
        });
    }

    @Test
    void aTimerEndsWithTheRun() {
        passes(200, sim -> {
            Timer timer = new Timer();
            timer.schedule(new TimerTask() {
                @Override
                public void run() {
                    LockSupport.unpark(Thread.currentThread());
                }
            }, 1_000);
        });
    }

    /** The body ends while the worker is on its way out of the monitor, or back into it. */
    @Test
    void aWorkerThatWaitsOnAMonitorEndsWithTheRun() {
        passes(200, sim -> {
            Object monitor = new Object();
            new Thread(() -> {
                while (true) {
                    synchronized (monitor) {
                        try {
                            monitor.wait();
                        } catch (InterruptedException e) {
                            monitor.notifyAll();
                        }
                    }
                }
            }).start();
            Thread.sleep(1);
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
    }

    @Test
    void aLoopThatOnlyLocksAndUnlocksEndsWithItsProcess() {
        passes(SEEDS, sim -> {
            ReentrantLock lock = new ReentrantLock();
            Node node = sim.node("n").main(() -> {
                while (true) {
                    lock.lock();
                    lock.unlock();
                }
            });
            new Thread(node::start).start();
            for (int i = 0; i < 100; i++) {
                Thread.yield();
            }
        });
    }

    private static void killed(Sim sim, Node.Main main) throws Exception {
        Node node = sim.node("n").main(main).start();
        Thread.sleep(100);
        node.kill();
        assertThat(node.isRunning()).isFalse();
        Thread.sleep(100_000);
    }

    @Test
    void finallyAndCatchAreNotRun() {
        AtomicInteger seen = new AtomicInteger();
        passes(SEEDS, sim -> killed(sim, () -> {
            try {
                Thread.sleep(60_000);
            } catch (Throwable e) {
                seen.incrementAndGet();
                throw e;
            } finally {
                seen.incrementAndGet();
            }
        }));
        assertThat(seen).hasValue(0);
    }

    @Test
    void resourcesAreNotClosedAndMonitorsAreLeft() {
        AtomicInteger seen = new AtomicInteger();
        Object monitor = new Object();
        passes(SEEDS, sim -> {
            killed(sim, () -> {
                synchronized (monitor) {
                    try (AutoCloseable _ = seen::incrementAndGet) {
                        monitor.wait();
                    }
                }
            });
            synchronized (monitor) {
                assertThat(Thread.holdsLock(monitor)).isTrue();
            }
        });
        assertThat(seen).hasValue(0);
    }

    @Test
    void theLockOfAKilledThreadComesFree() {
        ReentrantLock lock = new ReentrantLock();
        passes(SEEDS, sim -> {
            killed(sim, () -> {
                lock.lock();
                try {
                    Thread.sleep(60_000);
                } finally {
                    lock.unlock();
                }
            });
            assertThat(lock.isLocked()).isFalse();
        });
    }

    @Test
    void nobodyIsToldOfItsEnd() {
        AtomicInteger seen = new AtomicInteger();
        passes(SEEDS, sim -> killed(sim, () -> {
            Thread.setDefaultUncaughtExceptionHandler((t, e) -> seen.incrementAndGet());
            Thread.ofVirtual().start(KilledThreadsTest::parkForEver);
            CompletableFuture.runAsync(KilledThreadsTest::parkForEver).whenComplete((v, e) -> seen.incrementAndGet());
            ExecutorService pool = Executors.newFixedThreadPool(2);
            pool.execute(KilledThreadsTest::parkForEver);
            pool.submit(() -> {
                try {
                    return new LinkedBlockingQueue<>().take();
                } finally {
                    seen.incrementAndGet();
                }
            }).get();
        }));
        assertThat(seen).hasValue(0);
    }

    private static void parkForEver() {
        while (true) {
            LockSupport.park();
        }
    }

    /** What still runs when the body returns is killed, whatever it does, and fails nothing. */
    @Test
    void whatStillRunsWhenTheBodyReturnsFailsNothing() {
        AtomicInteger seen = new AtomicInteger();
        passes(SEEDS, sim -> {
            for (int i = 0; i < 5; i++) {
                new Thread(() -> {
                    try {
                        LockSupport.parkNanos(10_000_000_000L);
                        throw new IllegalStateException("too late to matter");
                    } finally {
                        seen.incrementAndGet();
                    }
                }).start();
            }
            Thread.sleep(1);
        });
        assertThat(seen).hasValue(0);
    }
}
