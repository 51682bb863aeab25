package dev.detsim.tests.monitor;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds that run in parallel and contend for the same locks have the runs that each has alone. */
class ContendedLocksTest {
    private static final int WORLDS = 4;
    private static final int ROUNDS = 30;
    /** The number of parallel runs, to be raised for a stress test. */
    private static final int RUNS = Integer.getInteger("contended.runs", WORLDS * ROUNDS);
    private static final int RUNS_PER_PROGRESS_LINE = 10_000;

    private final Object monitor = new Object();
    private final ReentrantLock lock = new ReentrantLock();

    @Tag("slow")
    @Test
    void worldsThatShareLocksAreAsIfAlone() throws Exception {
        List<RunResult> alone = new ArrayList<>();
        for (long seed = 0; seed < ROUNDS; seed++) {
            alone.add(Worlds.run(RunOptions.of(seed), this::shortSections));
        }
        var finished = new AtomicInteger();
        try (ExecutorService pool = Executors.newFixedThreadPool(WORLDS)) {
            List<Future<?>> sweeps = new ArrayList<>();
            for (int i = 0; i < WORLDS; i++) {
                sweeps.add(pool.submit(() -> repeat(alone, finished)));
            }
            for (Future<?> sweep : sweeps) {
                sweep.get();
            }
        }
    }

    private void repeat(List<RunResult> alone, AtomicInteger finished) {
        for (int i = 0; i < RUNS / WORLDS; i++) {
            RunResult expected = alone.get(i % ROUNDS);
            ForeignLockTest.assertSame(expected, Worlds.run(RunOptions.of(expected.seed()), this::shortSections));
            int count = finished.incrementAndGet();
            if (count % RUNS_PER_PROGRESS_LINE == 0) {
                System.out.println(count + " of " + RUNS + " runs had the expected hash");
            }
        }
    }

    /** Keys with one hash code share a tree bin, whose writers park until its readers have left. */
    @Test
    void worldsThatShareATreeBinAreAsIfAlone() throws Exception {
        var map = new ConcurrentHashMap<String, Integer>();
        List<String> keys = IntStream.range(0, 64)
                .mapToObj(i -> Integer.toBinaryString(64 + i).replace("0", "Aa").replace("1", "BB")).toList();
        keys.subList(0, 32).forEach(key -> map.put(key, 0));
        SimBody body = _ -> {
            for (int i = 0; i < 2_000; i++) {
                Objects.requireNonNull(map.get(keys.get(i % 32)));
                map.put(keys.get(32 + i % 32), i);
                map.remove(keys.get(32 + i % 32));
            }
        };
        RunResult alone = Worlds.run(RunOptions.of(7), body);
        try (ExecutorService pool = Executors.newFixedThreadPool(WORLDS)) {
            Callable<RunResult> world = () -> Worlds.run(RunOptions.of(7), body);
            for (Future<RunResult> crowded : pool.invokeAll(Collections.nCopies(ROUNDS, world))) {
                ForeignLockTest.assertSame(alone, crowded.get());
            }
        }
    }

    private void shortSections(Sim sim) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Thread t = new Thread(this::work);
            t.start();
            threads.add(t);
        }
        for (Thread t : threads) {
            t.join();
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // A yield must not be affected by earlier contention either.
    private void work() {
        for (int i = 0; i < 50; i++) {
            synchronized (monitor) {
                spin();
            }
            lock.lock();
            try {
                spin();
            } finally {
                lock.unlock();
            }
            Thread.yield();
            LockSupport.parkNanos(1_000); // Returns early if the lock has left a permit.
        }
    }

    private void spin() {
        int sum = 0;
        for (int i = 0; i < 2_000; i++) {
            sum += i ^ System.identityHashCode(this);
        }
        // No library is called, because a world that is preempted inside one shared lock could wait for the other.
        if (sum == 1) {
            throw new AssertionError(sum);
        }
    }
}
