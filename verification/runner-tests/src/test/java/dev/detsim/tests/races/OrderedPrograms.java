package dev.detsim.tests.races;

import static dev.detsim.tests.races.Runs.assertRight;
import static dev.detsim.tests.races.Runs.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import dev.detsim.SimBody;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.Vector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Programs whose threads share plain memory and are in order, each by other means: nobody is accused. */
class OrderedPrograms {
    private static final class Shared {
        private int uses;

        void use() {
            uses++;
        }
    }

    /** Work that may be interrupted, which nobody does here. */
    private interface Work {
        void run() throws Exception;
    }

    private static Runnable unless(Work work) {
        return () -> {
            try {
                work.run();
            } catch (Exception unexpected) {
                throw new AssertionError(unexpected);
            }
        };
    }

    private static <T> T await(Supplier<T> source) {
        T found = source.get();
        while (found == null) {
            Thread.yield();
            found = source.get();
        }
        return found;
    }

    /** One thread uses an object and hands it on, the other one uses it, too. */
    private static SimBody handingOn(Consumer<Shared> give, Supplier<Shared> take) {
        return _ -> both(() -> {
            var made = new Shared();
            made.use();
            give.accept(made);
        }, () -> await(take).use());
    }

    @Test
    void collectionsHandOn() {
        assertRight(sim -> {
            var map = new ConcurrentHashMap<String, Shared>();
            handingOn(made -> map.put("a", made), () -> map.get("a")).run(sim);
            var sorted = new ConcurrentSkipListMap<String, Shared>();
            handingOn(made -> sorted.put("a", made), () -> sorted.get("a")).run(sim);
            var queue = new ConcurrentLinkedQueue<Shared>();
            handingOn(queue::add, queue::poll).run(sim);
            var blocking = new LinkedBlockingQueue<Shared>();
            handingOn(blocking::add, blocking::poll).run(sim);
            var list = new CopyOnWriteArrayList<Shared>();
            handingOn(list::add, () -> list.isEmpty() ? null : list.getFirst()).run(sim);
        });
    }

    @Test
    void oldCollectionsHandOn() {
        assertRight(sim -> {
            var vector = new Vector<Shared>();
            handingOn(vector::add, () -> vector.isEmpty() ? null : vector.get(0)).run(sim);
            var table = new Hashtable<String, Shared>();
            handingOn(made -> table.put("a", made), () -> table.get("a")).run(sim);
            var reference = new AtomicReference<Shared>();
            handingOn(reference::set, reference::get).run(sim);
        });
    }

    @Test
    void poolsAndFutures() {
        assertRight(_ -> {
            var shared = new Shared();
            try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
                shared.use();
                pool.submit(shared::use).get();
                shared.use();
                pool.execute(shared::use);
            }
            shared.use();
            CompletableFuture.runAsync(shared::use).thenRunAsync(shared::use).join();
            shared.use();
        });
    }

    @Test
    void latchesSemaphoresAndBarriers() {
        assertRight(_ -> {
            var shared = new Shared();
            var latch = new CountDownLatch(1);
            var semaphore = new Semaphore(0);
            var barrier = new CyclicBarrier(2);
            var phaser = new Phaser(2);
            both(unless(() -> {
                shared.use();
                latch.countDown();
                semaphore.acquire();
                shared.use();
                barrier.await();
                phaser.arriveAndAwaitAdvance();
                shared.use();
            }), unless(() -> {
                latch.await();
                shared.use();
                semaphore.release();
                barrier.await();
                shared.use();
                phaser.arriveAndAwaitAdvance();
            }));
            shared.use();
        });
    }

    @Test
    void anExchange() {
        assertRight(_ -> {
            var exchanger = new Exchanger<Shared>();
            Runnable give = unless(() -> {
                var mine = new Shared();
                mine.use();
                exchanger.exchange(mine).use();
            });
            both(give, give);
        });
    }

    @Test
    void locks() {
        assertRight(_ -> {
            var shared = new Shared();
            var twoKinds = new ReentrantReadWriteLock();
            Runnable write = () -> {
                twoKinds.writeLock().lock();
                shared.use();
                twoKinds.writeLock().unlock();
            };
            both(write, write);
            var stamped = new StampedLock();
            Runnable stamp = () -> {
                long mine = stamped.writeLock();
                shared.use();
                stamped.unlockWrite(mine);
            };
            both(stamp, stamp);
        });
    }

    @Test
    void waitAndNotify() {
        assertRight(_ -> {
            var shared = new Shared();
            var turn = new ArrayList<String>();
            both(unless(() -> {
                synchronized (turn) {
                    while (turn.isEmpty()) {
                        turn.wait();
                    }
                    shared.use();
                }
            }), () -> {
                synchronized (turn) {
                    shared.use();
                    turn.add("yours");
                    turn.notifyAll();
                }
            });
        });
    }

    @Test
    void endsOfThreads() {
        assertRight(_ -> {
            var shared = new Shared();
            var platform = new Thread(shared::use);
            platform.start();
            while (platform.isAlive()) {
                Thread.sleep(1);
            }
            shared.use();
            var virtual = Thread.ofVirtual().start(shared::use);
            while (virtual.getState() != Thread.State.TERMINATED) {
                Thread.sleep(1);
            }
            shared.use();
            Thread.ofVirtual().start(shared::use).join();
            shared.use();
        });
    }

    @Test
    void timersParksAndStreams() {
        assertRight(_ -> {
            var shared = new Shared();
            shared.use();
            var done = new CountDownLatch(1);
            var timer = new Timer();
            timer.schedule(new TimerTask() {
                @Override
                public void run() {
                    shared.use();
                    done.countDown();
                }
            }, 5);
            done.await();
            shared.use();
            timer.cancel();
            try (ScheduledExecutorService later = Executors.newScheduledThreadPool(1)) {
                later.schedule(shared::use, 5, TimeUnit.MILLISECONDS).get();
            }
            shared.use();
            var main = Thread.currentThread();
            var ready = new AtomicReference<>(false);
            new Thread(() -> {
                shared.use();
                ready.set(true);
                LockSupport.unpark(main);
            }).start();
            while (!ready.get()) {
                LockSupport.park();
            }
            shared.use();
            int[] squares = new int[500];
            IntStream.range(0, squares.length).parallel().forEach(i -> squares[i] = i * i);
            shared.uses += squares[3];
        });
    }

    private static final class Point {
        private final int x;
        private int hash;
        private String text;
        private List<String> parts;

        Point(int x) {
            this.x = x;
        }

        int hash() {
            if (hash == 0) {
                hash = x * 31 + 7;
            }
            return hash;
        }

        String text() {
            if (text == null) {
                text = "point " + x;
            }
            return text;
        }

        List<String> parts() {
            if (parts == null) {
                parts = new ArrayList<>(List.of(text()));
            }
            return parts;
        }
    }

    /** As {@code String.hashCode} does it. */
    @Test
    void cachesOfValuesNeedNoOrder() {
        assertRight(_ -> {
            var point = new Point(3);
            Runnable look = () -> {
                if (point.hash() != 100 || !point.text().equals("point 3")) {
                    throw new AssertionError(point.text());
                }
            };
            both(look, look);
        });
    }

    @Test
    void cachesOfWhatCanChangeDo() {
        assertThat(Runs.races(_ -> {
            var point = new Point(3);
            both(point::parts, point::parts);
        })).extracting(Race::memory).contains(Point.class.getName() + ".parts");
    }
}
