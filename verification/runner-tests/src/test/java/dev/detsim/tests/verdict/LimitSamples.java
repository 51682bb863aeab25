package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.detsim.junit.Simulation;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Random;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Correct tests that meet a limit of the simulation, and broken ones that look like them. */
final class LimitSamples {
    private static volatile byte[] garbage = new byte[0];

    private LimitSamples() {
    }

    /** Computes for over 4 ms on any machine, because each step needs the result of the previous one. */
    static void work() {
        long value = 1;
        for (int i = 0; i < 10_000_000; i++) {
            value = value * 31 + (value >>> 7);
        }
        assertNotEquals(0, value);
    }

    private static void expectDuration() {
        long start = System.nanoTime();
        work();
        assertTrue(System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(3));
    }

    private static void allocate() {
        garbage = new byte[1 << 20];
        assertNotNull(garbage);
    }

    private static void awaitCollection() {
        var reference = new WeakReference<>(new Object());
        System.gc();
        assertNull(reference.get());
    }

    /** Does not wait for its thread, which needs a moment. */
    private static AtomicBoolean startInBackground() {
        var isReady = new AtomicBoolean();
        CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS).execute(() -> isReady.set(true));
        return isReady;
    }

    static class Collector {
        @Test
        void weakReference() {
            awaitCollection();
        }

        @Test
        @Timeout(60)
        void weakMapUntilTimeout() throws InterruptedException {
            var map = new WeakHashMap<Object, String>();
            map.put(new Object(), "value");
            while (!map.isEmpty()) {
                System.gc();
                Thread.sleep(100);
            }
        }

        @Test
        void queueUntilDeadlock() throws Exception {
            var queue = new ReferenceQueue<>();
            var phantom = new PhantomReference<>(new Object(), queue);
            CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS).execute(System::gc);
            assertEquals(phantom, queue.remove());
        }

        @Test
        void cleaner() throws InterruptedException {
            var cleaned = new CountDownLatch(1);
            Cleaner.create().register(new Object(), cleaned::countDown);
            System.gc();
            assertTrue(cleaned.await(1, TimeUnit.MINUTES));
        }

        @Test
        void finalizerByAllocating() throws InterruptedException {
            var finalized = new CountDownLatch(1);
            assertNotNull(new Finalized(finalized));
            for (int i = 0; i < 2000 && !finalized.await(1, TimeUnit.MILLISECONDS); i++) {
                allocate();
            }
            assertEquals(0, finalized.getCount());
        }

        @Test
        void collectionCount() {
            System.gc();
            assertTrue(ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .anyMatch(collector -> collector.getCollectionCount() > 0));
        }

        @Test
        void neighbor() {
            System.gc();
        }
    }

    private record Finalized(CountDownLatch finalized) {
        @Override
        @SuppressWarnings({"removal", "Finalize"})
        protected void finalize() {
            finalized.countDown();
        }
    }

    static class Unloading {
        /** The class that another loader loads again. */
        public static final class Plugin {
        }

        private static WeakReference<ClassLoader> load() throws Exception {
            var classes = Plugin.class.getProtectionDomain().getCodeSource().getLocation();
            try (var loader = new URLClassLoader(new URL[] {classes}, null)) {
                assertNotNull(loader.loadClass(Plugin.class.getName()).getConstructor().newInstance());
                return new WeakReference<>(loader);
            }
        }

        @Test
        void unloads() throws Exception {
            var loader = load();
            System.gc();
            assertNull(loader.get());
        }

        @Test
        @SuppressWarnings("ReachabilityFenceUsage") // The fence is the leak.
        void leaks() throws Exception {
            var loader = load();
            var leaked = loader.get();
            System.gc();
            assertNull(loader.get());
            Reference.reachabilityFence(leaked);
        }
    }

    /** A simulation keeps a thread that has ended, and with it the thread's task. */
    static class EndedThread {
        private static <T> T watchInThread(Function<Object, T> watcher) throws InterruptedException {
            var object = new Object();
            var thread = new Thread(() -> assertNotNull(object));
            thread.start();
            thread.join();
            return watcher.apply(object);
        }

        private static void collect() {
            for (int i = 0; i < 5; i++) {
                System.gc();
            }
        }

        @Test
        void weakReference() throws InterruptedException {
            WeakReference<Object> reference = watchInThread(object -> new WeakReference<>(object));
            collect();
            assertNull(reference.get());
        }

        @Test
        void leaks() throws InterruptedException {
            var leaked = new ArrayList<>();
            WeakReference<Object> reference =
                    watchInThread(object -> new WeakReference<>(leaked.add(object) ? object : null));
            collect();
            assertNull(reference.get());
            assertEquals(1, leaked.size());
        }
    }

    static class Computations {
        @Test
        void ends() {
            for (int i = Integer.getInteger("verdict.rounds"); i > 0; i--) {
                work();
            }
        }

        @Test
        void neverEnds() {
            while (Integer.signum(Runtime.version().feature()) > 0) {
                work();
            }
        }
    }

    /** Needs a small heap and a short watchdog. */
    static class Heap {
        @Test
        void softReferenceUntilOutOfMemory() {
            var reference = new SoftReference<>(new Object());
            assertThrows(OutOfMemoryError.class, () -> assertNotNull(new long[1 << 28]));
            assertNull(reference.get());
        }

        /** Without the garbage, the full collection that clears the reference could come too late on a real JVM too. */
        @Test
        void fillsTheHeap() {
            var reference = new WeakReference<>(new Object());
            var kept = new ArrayList<byte[]>();
            while (reference.get() != null) {
                kept.add(new byte[1 << 19]);
                assertNotNull(new byte[1 << 21]);
            }
            assertNotNull(kept);
        }

        @Test
        void allocatesForever() {
            var reference = new WeakReference<>(new Object());
            while (reference.get() != null) {
                allocate();
            }
        }
    }

    static class Work {
        @Test
        void duration() {
            expectDuration();
        }

        @Test
        void fileTime(@TempDir Path directory) throws Exception {
            Path file = Files.writeString(directory.resolve("file"), "a");
            var before = Files.getLastModifiedTime(file);
            work();
            assertNotEquals(before, Files.getLastModifiedTime(Files.writeString(file, "b")));
        }

        @Test
        void neighbor() {
            assertTrue(System.currentTimeMillis() > 0);
        }
    }

    static class Broken {
        @Test
        void raceBesideWork() {
            var isReady = startInBackground();
            long start = System.nanoTime();
            work();
            assertTrue(System.nanoTime() > start && isReady.get());
        }

        @Test
        void raceBesideACollection() {
            var isReady = startInBackground();
            System.gc();
            assertTrue(isReady.get());
        }

        @Test
        void deadlockBehindACollection() throws InterruptedException {
            awaitCollection();
            new CountDownLatch(Triggers.seed() < 0 ? 0 : 1).await();
        }

        @Test
        @Timeout(60)
        @SuppressWarnings("ReachabilityFenceUsage") // The fence is the leak.
        void leak() throws InterruptedException {
            var leaked = new Object();
            var reference = new WeakReference<>(leaked);
            while (reference.get() != null) {
                System.gc();
                Thread.sleep(100);
            }
            Reference.reachabilityFence(leaked);
        }

        @Test
        void clockAsIdentifier() {
            for (int i = 0; i < 10; i++) {
                assertNotEquals(System.currentTimeMillis(), System.currentTimeMillis());
            }
        }

        @Test
        void clockAsRandomSeed() {
            assertNotEquals(0, new Random(System.nanoTime()).nextInt(2) + (Triggers.seed() < 0 ? 1 : 0));
        }

        @Simulation(seeds = 1)
        void simulation() {
            awaitCollection();
        }
    }

    /** Its tests can leave the simulation only together. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Ordered {
        @Test
        void collects() {
            awaitCollection();
        }

        @Test
        void races() {
            var isReady = startInBackground();
            assertTrue(isReady.get() || Triggers.seed() < 0);
        }
    }

    static class Mixed {
        @Test
        void isCorrect() {
            expectDuration();
        }

        @Test
        void hasRareBugBehindTheLimit() {
            expectDuration();
            assertNotEquals(7, Triggers.seed());
        }
    }
}
