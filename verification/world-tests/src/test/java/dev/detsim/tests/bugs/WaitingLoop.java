package dev.detsim.tests.bugs;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/**
 * Right programs that wait in a loop until another thread has done something, without blocking: on a plain JVM they end.
 *
 * @param name    what the loop looks at or does
 * @param program does it for a while
 */
record WaitingLoop(String name, Program program) {
    private static final int MILLIS = 50;

    static final List<WaitingLoop> ALL = List.of(
            of("volatile field", s -> () -> s.flag),
            of("AtomicBoolean", s -> () -> s.atomic.get()),
            of("synchronized", s -> s::monitored),
            of("ReentrantLock", s -> s::locked),
            of("ConcurrentHashMap.containsKey", s -> () -> s.map.containsKey("done")),
            of("ConcurrentLinkedQueue.poll", s -> () -> s.queue.poll() != null),
            of("CountDownLatch.getCount", s -> () -> s.latch.getCount() == 0),
            of("volatile field, with random numbers", s -> () -> {
                ThreadLocalRandom.current().nextInt();
                return s.flag;
            }),
            of("Thread.onSpinWait", s -> () -> {
                Thread.onSpinWait();
                return s.flag;
            }),
            of("System.nanoTime", s -> () -> {
                System.nanoTime();
                return s.flag;
            }),
            new WaitingLoop("Thread.yield in two threads", WaitingLoop::yieldInTwoThreads),
            new WaitingLoop("Thread.isInterrupted", WaitingLoop::interrupted),
            new WaitingLoop("Thread.isAlive", () -> sleeper(thread -> !thread.isAlive())),
            new WaitingLoop("Thread.getState", () -> sleeper(thread -> thread.getState() == Thread.State.TERMINATED)),
            new WaitingLoop("Future.isDone", () -> pool((_, future) -> future.isDone())),
            new WaitingLoop("ExecutorService.isTerminated", () -> pool((pool, _) -> pool.isTerminated())),
            new WaitingLoop("LockSupport.park in an interrupted thread", WaitingLoop::parkInterrupted),
            new WaitingLoop("tasks of a pool, one after the other", WaitingLoop::tasks));

    /** What the threads of most of the programs look at. */
    private static final class Signal {
        final AtomicBoolean atomic = new AtomicBoolean();
        final Map<String, String> map = new ConcurrentHashMap<>();
        final Queue<String> queue = new ConcurrentLinkedQueue<>();
        final CountDownLatch latch = new CountDownLatch(1);
        final Lock lock = new ReentrantLock();
        boolean guarded;
        boolean monitored;
        volatile boolean flag;

        void give() {
            atomic.set(true);
            map.put("done", "yes");
            queue.add("done");
            latch.countDown();
            flag = true;
            synchronized (this) {
                monitored = true;
            }
            lock.lock();
            guarded = true;
            lock.unlock();
        }

        synchronized boolean monitored() {
            return monitored;
        }

        boolean locked() {
            lock.lock();
            try {
                return guarded;
            } finally {
                lock.unlock();
            }
        }
    }

    private interface Look {
        BooleanSupplier at(Signal signal);
    }

    private static WaitingLoop of(String name, Look look) {
        return new WaitingLoop(name, () -> {
            var signal = new Signal();
            BooleanSupplier condition = look.at(signal);
            Crew.run(() -> spinUntil(condition), () -> {
                Thread.sleep(MILLIS);
                signal.give();
            });
        });
    }

    private static void spinUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            // again
        }
    }

    private static void yieldInTwoThreads() throws InterruptedException {
        var signal = new Signal();
        Program waits = () -> {
            while (!signal.flag) {
                Thread.yield();
            }
        };
        Crew.run(waits, waits, () -> {
            Thread.sleep(MILLIS);
            signal.give();
        });
    }

    private static void interrupted() throws InterruptedException {
        var thread = new Thread(() -> spinUntil(() -> Thread.currentThread().isInterrupted()));
        thread.start();
        Thread.sleep(MILLIS);
        thread.interrupt();
        thread.join();
    }

    private interface Ended {
        boolean in(Thread thread);
    }

    private static void sleeper(Ended ended) {
        var thread = new Thread(((Program) () -> Thread.sleep(MILLIS)).task());
        thread.start();
        spinUntil(() -> ended.in(thread));
    }

    private interface Over {
        boolean in(ExecutorService pool, Future<?> future);
    }

    private static void pool(Over over) {
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            Future<?> future = pool.submit(((Program) () -> Thread.sleep(MILLIS)).task());
            pool.shutdown();
            spinUntil(() -> over.in(pool, future));
        }
    }

    private static void parkInterrupted() throws InterruptedException {
        var signal = new Signal();
        Crew.run(() -> {
            Thread.currentThread().interrupt();
            while (!signal.flag) {
                LockSupport.park();
            }
        }, () -> {
            Thread.sleep(MILLIS);
            signal.give();
        });
    }

    private static void tasks() throws Exception {
        var signal = new Signal();
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            Crew.run(() -> {
                while (!signal.flag) {
                    pool.submit(() -> 1).get();
                }
            }, () -> {
                Thread.sleep(MILLIS);
                signal.give();
            });
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
