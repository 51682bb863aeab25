package dev.detsim.tests.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/** Broken test classes for {@link CommonCauseTest}. */
final class Causes {
    private Causes() {
    }

    /** A service that becomes ready in the background. */
    static final class Service {
        private final AtomicBoolean isReady = new AtomicBoolean();

        /** Sleeps instead of waiting. */
        static Service started() throws InterruptedException {
            var service = new Service();
            new Thread(service::initialize).start();
            Thread.sleep(1);
            return service;
        }

        private void initialize() {
            isReady.set(true);
        }

        String greeting() {
            return isReady.get() ? "hello" : "not ready";
        }
    }

    /** The same bug in other code. */
    static final class Cache {
        private final AtomicInteger size = new AtomicInteger();

        static Cache loaded() throws InterruptedException {
            var cache = new Cache();
            new Thread(() -> cache.size.set(1)).start();
            Thread.sleep(1);
            return cache;
        }
    }

    static void check(boolean condition) {
        assertTrue(condition);
    }

    static <T> T resultOf(Callable<T> work) throws Exception {
        var task = new FutureTask<>(work);
        new Thread(task).start();
        return task.get();
    }

    /** Has a library refuse a class file, as a library does that is older than the JDK. */
    static String readFutureClass() {
        return new ClassReader(new byte[] {0, 0, 0, 0, 0, 0, 0, 120, 0, 0}).getClassName();
    }

    static class Greeting {
        @Test
        void greets() throws InterruptedException {
            assertEquals("hello", Service.started().greeting());
        }
    }

    static class Helper {
        @Test
        void serviceIsReady() throws InterruptedException {
            check(Service.started().greeting().equals("hello"));
        }

        @Test
        void cacheIsLoaded() throws InterruptedException {
            check(Cache.loaded().size.get() == 1);
        }

        @Test
        void adds() {
            check(Math.addExact(1, 1) == 3);
        }

        @Test
        void subtracts() {
            check(Math.subtractExact(1, 1) == 3);
        }
    }

    static class OldLibrary {
        @Test
        void direct() {
            assertEquals("", readFutureClass());
        }

        @Test
        void behindAFuture() throws Exception {
            assertEquals("", resultOf(Causes::readFutureClass));
        }

        @Test
        void otherBugBehindAFuture() throws Exception {
            assertEquals(Type.INT_TYPE, resultOf(() -> Type.getType("?")));
        }
    }

    /** Both tests get the same exception from a library if an object is not collected. Only the second one has a leak. */
    static class Collected {
        private static final Object KEPT = new Object();

        @Test
        void garbage() {
            requireCollected(new WeakReference<>(new Object()));
        }

        @Test
        void leak() {
            requireCollected(new WeakReference<>(KEPT));
        }

        private static void requireCollected(WeakReference<?> reference) {
            System.gc();
            assertEquals("", reference.get() == null ? "" : readFutureClass());
        }
    }

    static class AlsoOldLibrary {
        @Test
        void reads() {
            assertEquals("", readFutureClass());
        }
    }
}
