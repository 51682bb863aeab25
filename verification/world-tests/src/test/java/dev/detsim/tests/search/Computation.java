package dev.detsim.tests.search;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** Finite work that takes at most about 50 ms on a real machine. Each kind looks like an endless loop in some way. */
@SuppressWarnings({"UnnecessaryAsync", "ThreadPriorityCheck"}) // these calls are the work
enum Computation {
    MAP_WRITES {
        @Override
        long run() {
            var map = new ConcurrentHashMap<Integer, Integer>();
            for (int i = 0; i < 600_000; i++) {
                map.put(i & 1023, i);
            }
            return map.size();
        }
    },
    CLOCK_READS {
        @Override
        long run() {
            long increasing = 0;
            for (int i = 0; i < 350_000; i++) {
                long before = System.nanoTime();
                increasing += System.nanoTime() - before >= 0 ? 1 : 0;
            }
            return increasing;
        }
    },
    INCREMENTS_UP_TO_A_LIMIT {
        @Override
        long run() {
            var count = new AtomicLong();
            while (count.get() < 2_000_000) {
                count.incrementAndGet();
            }
            return count.get();
        }
    },
    CANCELABLE_SUM {
        @Override
        long run() {
            var isCanceled = new AtomicBoolean();
            long sum = 0;
            for (int i = 0; i < 3_000_000 && !isCanceled.get(); i++) {
                sum += i;
            }
            return sum;
        }
    },
    YIELDS {
        @Override
        long run() throws InterruptedException, ExecutionException {
            var count = new AtomicLong();
            return inParallel(2, () -> {
                for (int i = 0; i < 20_000; i++) {
                    count.incrementAndGet();
                    Thread.yield();
                }
                return 1L;
            });
        }
    },
    CONTENDED_LOCK {
        @Override
        long run() throws InterruptedException, ExecutionException {
            var lock = new ReentrantLock();
            var count = new AtomicLong();
            inParallel(4, () -> {
                for (int i = 0; i < 20_000; i++) {
                    lock.lock();
                    try {
                        count.incrementAndGet();
                    } finally {
                        lock.unlock();
                    }
                }
                return 0L;
            });
            return count.get();
        }
    },
    SPIN_LOCK {
        @Override
        long run() throws InterruptedException, ExecutionException {
            var isHeld = new AtomicBoolean();
            var count = new AtomicLong();
            inParallel(3, () -> {
                for (int i = 0; i < 30_000; i++) {
                    while (!isHeld.compareAndSet(false, true)) {
                        Thread.onSpinWait();
                    }
                    count.incrementAndGet();
                    isHeld.set(false);
                }
                return 0L;
            });
            return count.get();
        }
    },
    PRODUCER_AND_CONSUMER {
        @Override
        long run() throws InterruptedException, ExecutionException {
            BlockingQueue<Integer> queue = new ArrayBlockingQueue<>(256);
            var consumer = start(() -> {
                long sum = 0;
                for (int item = queue.take(); item >= 0; item = queue.take()) {
                    sum += item;
                }
                return sum;
            });
            for (int i = 100_000; i >= -1; i--) {
                queue.put(i);
            }
            return consumer.get();
        }
    },
    EVENT_LOOP_WITH_A_BACKLOG {
        @Override
        long run() {
            var tasks = new ConcurrentLinkedQueue<Runnable>();
            var count = new AtomicLong();
            var isRunning = new AtomicBoolean(true);
            for (int i = 0; i < 100_000; i++) {
                tasks.add(count::incrementAndGet);
            }
            tasks.add(() -> isRunning.set(false));
            while (isRunning.get()) {
                tasks.remove().run();
            }
            return count.get();
        }
    };

    /** Does the work, and returns a result that does not depend on the schedule. */
    abstract long run() throws InterruptedException, ExecutionException;

    static FutureTask<Long> start(Callable<Long> work) {
        var task = new FutureTask<>(work);
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    static long inParallel(int threads, Callable<Long> work) throws InterruptedException, ExecutionException {
        List<FutureTask<Long>> tasks = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            tasks.add(start(work));
        }
        long sum = 0;
        for (var task : tasks) {
            sum += task.get();
        }
        return sum;
    }
}
