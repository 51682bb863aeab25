package java.lang;

import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.concurrent.ForkJoinPool;
import jdk.internal.misc.Unsafe;

/**
 * The hook of the common pool of {@code ForkJoinPool}: each process has its own, since threads of the real one are
 * outside the world.
 */
public final class DetsimPoolHooks {
    /** The parallelism that {@code CompletableFuture} gives a common pool without threads. */
    private static final int LEAST_ASYNC_PARALLELISM = 2;
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long PARALLELISM = U.objectFieldOffset(ForkJoinPool.class, "parallelism");
    private static final long QUEUES = U.objectFieldOffset(ForkJoinPool.class, "queues");
    private static final long FACTORY = U.objectFieldOffset(ForkJoinPool.class, "factory");
    private static final long HANDLER = U.objectFieldOffset(ForkJoinPool.class, "ueh");
    private static final int LEAST_QUEUES = 1 << 4;

    private DetsimPoolHooks() {
    }

    /** After each read of a field where the JDK keeps the common pool, of that of whoever came first. */
    public static Object common(Object real) {
        DetsimWorld w = DetsimWorld.current();
        return w == null ? real : w.runtime.commonPool();
    }

    /** The same for {@code CompletableFuture}. Its tasks may have no thread that joins them, so the JDK raises a parallelism of 0. */
    public static Object async(Object real) {
        DetsimWorld w = DetsimWorld.current();
        if (w == null) {
            return real;
        }
        ForkJoinPool pool = w.runtime.commonPool();
        if (!w.runtime.isInSharedInitializer()) {
            U.compareAndSetInt(pool, PARALLELISM, 0, LEAST_ASYNC_PARALLELISM);
        }
        return pool;
    }

    /** Replaces a cached reference to the common pool. If a world has initialized the class, the cached pool is that world's. */
    public static Object commonCopy(Object cached) {
        return async(ForkJoinPool.commonPool());
    }

    /** As many as {@code ForkJoinPool} makes; the number decides in which order threads look for work. */
    private static int queuesOf(int parallelism) {
        return parallelism == 0 ? LEAST_QUEUES
                : Math.max(LEAST_QUEUES, 1 << 33 - Integer.numberOfLeadingZeros(parallelism - 1));
    }

    /** Gives a new common pool the thread factory and the exception handler that the current process names in its properties. */
    public static ForkJoinPool configured(ForkJoinPool pool) {
        try {
            if (create("threadFactory") instanceof ForkJoinPool.ForkJoinWorkerThreadFactory factory) {
                U.putReference(pool, FACTORY, factory);
            }
            if (create("exceptionHandler") instanceof Thread.UncaughtExceptionHandler handler) {
                U.putReference(pool, HANDLER, handler);
            }
            return pool;
        } catch (ReflectiveOperationException unusable) {
            return pool; // The JDK ignores such a class, too.
        }
    }

    private static Object create(String property) throws ReflectiveOperationException {
        String name = System.getProperty("java.util.concurrent.ForkJoinPool.common.".concat(property));
        return name == null ? null : ClassLoader.getSystemClassLoader().loadClass(name).getConstructor().newInstance();
    }

    /** A pool made as the JDK makes the common one of a machine where that has so many threads, whatever this machine has. */
    public static ForkJoinPool newCommonPool(int parallelism) {
        DetsimMode.enterReal();
        try {
            MethodHandle constructor = DetsimMembers.constructor("java.util.concurrent.ForkJoinPool", "(B)V");
            ForkJoinPool pool = (ForkJoinPool) constructor.invoke((byte) 0);
            U.putInt(pool, PARALLELISM, parallelism);
            Object[] queues = (Object[]) U.getReference(pool, QUEUES);
            U.putReference(pool, QUEUES, Arrays.copyOf(queues, queuesOf(parallelism)));
            return pool;
        } catch (Throwable e) {
            throw new InternalError("cannot create the common ForkJoinPool", e);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
