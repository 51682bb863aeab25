package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.vm.annotation.ForceInline;

/** The hooks that report to a world's {@link DetsimObserver}. None is a scheduling point. */
public final class DetsimObserverHooks {
    private static final String PERMIT = "permit";
    private static final String READ_LOCK = "read lock";

    private DetsimObserverHooks() {
    }

    /** Called before a call in the tests. The receiver is null for a static method or a constructor. */
    @ForceInline
    public static void calls(@Nullable Object receiver, String site) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.calls(receiver, site);
        }
    }

    /** Called with the result of such a call. */
    @ForceInline
    public static void gets(@Nullable Object result, String site) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && result != null) {
            observer.gets(result, site);
        }
    }

    /** Called with an argument of a method of the tests that may be an exception. */
    @ForceInline
    public static void isTold(@Nullable Object argument) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && argument instanceof Throwable thrown) {
            observer.isTold(thrown);
        }
    }

    /** Called at the end of a method of the tests that could be a callback. */
    @ForceInline
    public static void testReturns(String method) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.returns(method);
        }
    }

    /** Called at the end of a method of the main code that could be a task. */
    @ForceInline
    public static void mainReturns(String method) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && observer.followsMainCode) {
            observer.returns(method);
        }
    }

    /** Called before a thread parks, or waits on a monitor. */
    static void blocks(long timeoutNanos) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.blocks(timeoutNanos);
        }
    }

    /** Head of the part of a channel's call that an interrupt ends. */
    public static void entersChannel(Object channel) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.entersChannel();
        }
    }

    /** Passes on the permits that are left after an attempt to take some; negative if it has failed. */
    public static int triedPermits(int left, Object semaphore) {
        acquired(left >= 0, semaphore, PERMIT);
        return left;
    }

    /** Head of the release of permits. */
    public static void releasesPermits(Object semaphore) {
        releases(semaphore);
    }

    /** Passes on the result of an attempt to take a read lock, which is negative if it has failed. */
    public static long triedReadLock(long result, Object lock) {
        acquired(result >= 0, lock, READ_LOCK);
        return result;
    }

    /** Passes on the result of {@code tryLock} on a read lock. */
    public static boolean polledReadLock(boolean isTaken, Object lock) {
        acquired(isTaken, lock, READ_LOCK);
        return isTaken;
    }

    /** Head of the release of a read lock. */
    public static void releasesReadLock(Object lock) {
        releases(lock);
    }

    static void acquired(boolean isTaken, Object synchronizer, String what) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null && isTaken) {
            observer.acquired(synchronizer, what);
        }
    }

    static void releases(Object synchronizer) {
        DetsimObserver observer = DetsimObserver.current();
        if (observer != null) {
            observer.releases(synchronizer);
        }
    }
}
