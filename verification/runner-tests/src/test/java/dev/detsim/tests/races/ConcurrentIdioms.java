package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.both;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.AtomicStampedReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Correct programs that pass a list between threads. {@code ArrayList} is changed before and after each handover. */
class ConcurrentIdioms {
    private static final int SEEDS = 20;

    private interface Idiom {
        void run(List<Integer> list) throws Exception;
    }

    private static void assertSilent(Idiom idiom) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(Runs.run(seed, _ -> {
                var list = new ArrayList<Integer>();
                Runs.both(Thread::yield, Thread::yield); // Calls are recorded only after a second thread has started.
                list.add(0);
                idiom.run(list);
                list.add(0);
            }).races()).as("seed " + seed).isEmpty();
        }
    }

    private static List<Integer> changed(List<Integer> list) {
        list.add(1);
        return list;
    }

    @Test
    void queues() {
        List.<Supplier<BlockingQueue<List<Integer>>>>of(SynchronousQueue::new, () -> new SynchronousQueue<>(true),
                LinkedTransferQueue::new, LinkedBlockingDeque::new, () -> new ArrayBlockingQueue<>(1),
                () -> new PriorityBlockingQueue<>(1, (_, _) -> 0)).forEach(create -> assertSilent(list -> {
                    var queue = create.get();
                    both(() -> queue.put(changed(list)), () -> changed(queue.take()));
                }));
        assertSilent(list -> {
            var deque = new ConcurrentLinkedDeque<List<Integer>>();
            both(() -> deque.push(changed(list)), () -> {
                Pairs.await(() -> !deque.isEmpty());
                changed(deque.removeLast());
            });
        });
    }

    @Test
    void mapsAndAtomics() {
        List.<Supplier<Map<Integer, List<Integer>>>>of(ConcurrentHashMap::new, ConcurrentSkipListMap::new)
                .forEach(create -> assertSilent(list -> {
                    var map = create.get();
                    both(() -> map.put(1, changed(list)), () -> {
                        IntStream.range(2, 40).forEach(key -> map.put(key, new ArrayList<>()));
                        map.values().forEach(ConcurrentIdioms::changed);
                    });
                }));
        assertSilent(list -> {
            var map = new ConcurrentHashMap<Integer, List<Integer>>();
            Pairs.Work work = () -> map.compute(1, (_, _) -> changed(list));
            both(work, work);
        });
        assertSilent(list -> {
            var array = new AtomicReferenceArray<List<Integer>>(2);
            var stamped = new AtomicStampedReference<List<Integer>>(List.of(), 0);
            var isTaken = new AtomicBoolean();
            both(() -> {
                array.lazySet(1, changed(list));
                Pairs.await(() -> stamped.getStamp() == 1);
                changed(stamped.getReference());
            }, () -> {
                Pairs.await(() -> array.get(1) != null);
                stamped.set(changed(list), 1);
            });
            Pairs.Work spin = () -> {
                Pairs.await(() -> isTaken.compareAndSet(false, true));
                changed(list);
                isTaken.setRelease(false);
            };
            both(spin, spin);
        });
    }

    @Test
    void futures() {
        assertSilent(list -> CompletableFuture.supplyAsync(() -> changed(list))
                .thenCombineAsync(CompletableFuture.supplyAsync(() -> changed(new ArrayList<>())),
                        (one, other) -> one.addAll(changed(other)))
                .thenCompose(_ -> CompletableFuture.supplyAsync(() -> changed(list).get(99)))
                .exceptionallyAsync(_ -> changed(list).size()).orTimeout(1, TimeUnit.DAYS).join());
        assertSilent(list -> {
            var late = new CompletableFuture<List<Integer>>().completeOnTimeout(changed(list), 1, TimeUnit.SECONDS);
            CompletableFuture.anyOf(late.thenApply(ConcurrentIdioms::changed), new CompletableFuture<>()).get();
        });
        assertSilent(list -> {
            Callable<List<Integer>> task = () -> changed(list);
            try (var pool = Executors.newCachedThreadPool(); var forks = new ForkJoinPool(3)) {
                changed(pool.invokeAny(List.of(task)));
                changed(forks.invokeAny(List.of(task)));
                changed(forks.schedule(task, 1, TimeUnit.SECONDS).get());
                var future = pool.submit(task);
                Pairs.await(future::isDone);
                var _ = forks.scheduleAtFixedRate(() -> changed(list), 0, 1, TimeUnit.SECONDS);
                Thread.sleep(5_000);
            }
        });
    }

    @Test
    void barriers() {
        assertSilent(list -> {
            var barrier = new CyclicBarrier(2, () -> changed(list));
            both(() -> {
                changed(list);
                barrier.await();
            }, () -> {
                barrier.await();
                changed(list);
            });
        });
        assertSilent(list -> {
            var root = new Phaser();
            var one = new Phaser(root, 1);
            var other = new Phaser(root, 1);
            CompletableFuture.allOf(CompletableFuture.runAsync(() -> {
                changed(list);
                one.arriveAndDeregister();
            }), CompletableFuture.runAsync(() -> {
                other.arriveAndAwaitAdvance();
                changed(list);
            })).join();
        });
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // An exception fails the test anyway.
    void locks() {
        assertSilent(list -> {
            var lock = new ReentrantLock();
            var filled = lock.newCondition();
            Runnable fill = () -> {
                lock.lock();
                changed(list);
                filled.signalAll();
                lock.unlock();
            };
            CompletableFuture.allOf(CompletableFuture.runAsync(() -> {
                lock.lock();
                while (list.size() < 2) {
                    filled.awaitUninterruptibly();
                }
                fill.run();
                lock.unlock();
            }), CompletableFuture.runAsync(fill)).join();
        });
        assertSilent(list -> {
            var lock = new ReentrantReadWriteLock();
            Pairs.Work downgrade = () -> {
                lock.writeLock().lock();
                changed(list);
                lock.readLock().lock();
                lock.writeLock().unlock();
                assertThat(List.copyOf(list)).isNotEmpty();
                lock.readLock().unlock();
            };
            both(downgrade, downgrade);
        });
    }

    @Test
    void flowsAndStreams() {
        assertSilent(list -> {
            var publisher = new SubmissionPublisher<List<Integer>>();
            var done = publisher.consume(item -> list.addAll(changed(item)));
            for (int i = 0; i < 4; i++) {
                publisher.submit(changed(new ArrayList<>()));
                Thread.sleep(i % 2);
            }
            publisher.close();
            done.join();
        });
        assertSilent(list -> IntStream.range(0, 4).mapToObj(_ -> changed(new ArrayList<>()))
                .gather(Gatherers.mapConcurrent(2, ConcurrentIdioms::changed)).forEach(list::addAll));
    }

    @Test
    void inputAndOutput() {
        assertSilent(list -> {
            var out = new PipedOutputStream();
            var in = new PipedInputStream(out);
            both(() -> {
                out.write(changed(list).size());
                out.close();
            }, () -> list.add(in.read()));
        });
        assertSilent(list -> {
            var buffer = ByteBuffer.allocate(4).putInt(1).flip();
            try (var file = AsynchronousFileChannel.open(Files.createTempFile("a", "b"), StandardOpenOption.WRITE)) {
                list.add(file.write(buffer, 0).get());
                buffer.clear();
            }
        });
    }
}
