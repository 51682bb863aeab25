package dev.detsim.core.vm;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.Unsafe;

/**
 * The monitors of the class loaders that a world's processes have created. When the JVM loads a class, it has native frames on the
 * thread's stack, and a contended monitor would block the carrier for good. A thread that holds such a monitor is therefore not
 * preempted or delayed.
 */
public final class LoadingLocks {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The lowest bits of an object's header, and their value if the object is neither locked nor has a monitor. */
    private static final int LOCK_BITS = 3;
    private static final int UNLOCKED = 1;
    private static final long POLL_NANOS = 1_000_000;

    private final Threads threads;
    /** The loaders that the JVM or their own code may lock. */
    private final List<WeakReference<ClassLoader>> loaders = new ArrayList<>();
    /** The locks for class names that threads have asked for, and may still hold. */
    private final List<Claim> claims = new ArrayList<>();
    /** Copies of both lists. Every scheduling point reads them, and the race detector would record each use of a JDK collection. */
    private Object[] loaderArray = {};
    private Object[] claimArray = {};
    /** Whether either list has ever had an element. Every scheduling point asks. */
    private boolean areInUse;

    private record Claim(SimThread thread, ClassLoader loader, Object lock) {
    }

    LoadingLocks(Threads threads) {
        this.threads = threads;
    }

    /** Notes a new class loader. */
    public void add(ClassLoader loader) {
        if (loader.getClass().getClassLoader() == null && loader.isRegisteredAsParallelCapable()) {
            return;
        }
        DetsimMode.enterReal(); // A world would keep the referent alive.
        try {
            loaders.removeIf(known -> known.refersTo(null));
            areInUse = true;
            loaders.add(new WeakReference<>(loader));
            loaderArray = loaders.toArray();
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * Notes that the running thread is about to enter a lock. It first waits for the owner, because it may be unable to leave its carrier.
     * {@code Continuation.isPinned} cannot decide that: its result depends on which frames are compiled.
     */
    public void claim(SimThread running, ClassLoader loader, Object lock) {
        if (lock instanceof ClassLoader) {
            return; // It is among the loaders, and the JVM enters its monitor before any Java code runs.
        }
        while (isHeldByOther(running, lock)) {
            LockSupport.parkNanos(lock, POLL_NANOS);
        }
        claims.removeIf(claim -> !claim.thread.linked || (claim.thread == running && !holds(claim.lock)));
        areInUse = true;
        claims.add(new Claim(running, loader, lock));
        claimArray = claims.toArray();
    }

    /** Returns whether the running thread holds a loader's own lock. That of a child loader does not count: other threads can bypass it. */
    public boolean holdsLockOf(ClassLoader loader, SimThread thread) {
        for (Claim claim : claims) {
            if (claim.thread == thread && claim.loader == loader && holds(claim.lock)) {
                return true;
            }
        }
        return holds(loader);
    }

    /** The owner has blocked while it loads the class, for example to download it. */
    private boolean isHeldByOther(SimThread running, Object lock) {
        return isLocked(lock) && claims.stream().anyMatch(claim -> claim.lock == lock && claim.thread != running
                && claim.thread.linked && Snapshot.of(claim.thread.vehicle()).owns(lock));
    }

    /** Returns whether a thread runs and holds one of the monitors. */
    boolean isAnyHeldBy(SimThread thread) {
        return areInUse && threads.running() == thread && holdsAny(thread);
    }

    private boolean holdsAny(SimThread thread) {
        for (Object each : claimArray) {
            if (each instanceof Claim claim && claim.thread == thread && holds(claim.lock)) {
                return true;
            }
        }
        for (Object reference : loaderArray) {
            Object loader = ((WeakReference<?>) reference).get();
            if (loader != null && holds(loader)) {
                return true;
            }
        }
        return false;
    }

    /** Forgets the threads that have ended, so that their memory can be freed. */
    void forgetEnded() {
        claims.removeIf(claim -> !claim.thread.linked);
        claimArray = claims.toArray();
    }

    private static boolean holds(Object lock) {
        return isLocked(lock) && Thread.holdsLock(lock);
    }

    private static boolean isLocked(Object lock) {
        return (U.getLong(lock, 0L) & LOCK_BITS) != UNLOCKED;
    }
}
