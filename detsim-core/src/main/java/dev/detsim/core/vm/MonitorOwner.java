package dev.detsim.core.vm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import jdk.internal.misc.Unsafe;

/**
 * Finds out whether the monitor that a thread waits for is held within its world. The VM knows the owner by its thread
 * id (objectMonitor.hpp of JDK 25), and a thread's id tells its process. As long as nobody has looked for the owner,
 * the VM may not know it: then the threads of the world are asked.
 */
public final class MonitorOwner {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** {@code ObjectMonitor::ANONYMOUS_OWNER}. */
    private static final long ANONYMOUS = 1;
    /** {@code ObjectWaiter::_monitor}. */
    private static final int MONITOR_OF_WAITER = 0x20;
    private static final int WAITER_OF_THREAD = InjectedField.offsetIn("java.lang.VirtualThread");
    /** Whether monitors are found by a table; otherwise an object's header says where its monitor is. */
    private static final boolean IN_TABLE = DetsimVm.flag("UseObjectMonitorTable");
    private static final int INFLATED = 2;
    private static final long OWNER_OF_MONITOR = DetsimVm.fieldOffset("ObjectMonitor", "_owner");
    /** {@code ObjectMonitor::_succ}, which follows {@code _recursions} and the two ends of the entry list. */
    private static final long SUCCESSOR_OF_MONITOR =
            DetsimVm.fieldOffset("ObjectMonitor", "_recursions") + 3 * Long.BYTES;
    private static final long THREAD_ID = U.objectFieldOffset(Thread.class, "tid");
    private static final Comparator<SimThread> LATEST_FIRST = Comparator.comparingLong(t -> -t.lastRan);

    private MonitorOwner() {
    }

    /** For a thread that waits to enter a monitor: true if that belongs to no thread of {@code threads}. */
    public static boolean isOutside(SimThread t, Threads threads) {
        long owner = ownerOf(t.vehicle());
        return owner == ANONYMOUS ? !isOwnedBy(threads, t, Snapshot.of(t.vehicle()).waitsFor())
                : !t.process.numbers().isIdOfThread(owner) && !threads.isIdOfThread(owner);
    }

    /** Each candidate costs a stack walk. The owner is usually in the same process, and has run a moment ago. */
    private static boolean isOwnedBy(Threads threads, SimThread waiter, Object monitor) {
        SimThread last = threads.lastOwner;
        if (last == null || !last.linked || last.process != waiter.process || !owns(last, monitor)) {
            last = findOwner(threads, waiter, monitor);
            threads.lastOwner = last;
        }
        return last != null;
    }

    /** Has no lambda, because linking one takes locks of the JDK: see {@link Snapshot#warmUp}. */
    private static SimThread findOwner(Threads threads, SimThread waiter, Object monitor) {
        List<SimThread> candidates = new ArrayList<>(threads.list());
        candidates.sort(LATEST_FIRST);
        for (boolean isSameProcess : new boolean[] {true, false}) {
            for (SimThread t : candidates) {
                if (t != waiter && (t.process == waiter.process) == isSameProcess && owns(t, monitor)) {
                    return t;
                }
            }
        }
        return null;
    }

    private static boolean owns(SimThread t, Object monitor) {
        Snapshot s = Snapshot.of(t.vehicle());
        return s != null && s.owns(monitor);
    }

    private static long ownerOf(Thread blocked) {
        return U.getLongVolatile(null, monitorOf(blocked) + OWNER_OF_MONITOR);
    }

    /** Whether the VM has put a virtual thread on the list of those that wait to enter a monitor. */
    static boolean isQueued(Thread thread) {
        return U.getLongVolatile(thread, WAITER_OF_THREAD) != 0;
    }

    /** Returns whether a virtual thread waits for a monitor whose last owner has chosen it to try next. */
    static boolean isSuccessor(Thread thread) {
        return isQueued(thread)
                && U.getLongVolatile(null, monitorOf(thread) + SUCCESSOR_OF_MONITOR) == U.getLong(thread, THREAD_ID);
    }

    /** Fails unless {@link #isSuccessor} recognizes a thread that is on the VM's list, and has not run since. */
    static void checkSuccessor(Thread listed) {
        if (!isSuccessor(listed)) {
            throw new IllegalStateException("the VM's ObjectMonitor does not keep its successor at offset ["
                    + SUCCESSOR_OF_MONITOR
                    + "], as JDK 25 does. Run the simulation on a JDK 25 such as Eclipse Temurin.");
        }
    }

    /** Whether a thread waits for this monitor; false if its header does not tell. */
    static boolean isAwaited(Thread blocked, Object monitor) {
        return !IN_TABLE && isQueued(blocked)
                && U.getLong(monitor, 0) == (monitorOf(blocked) | INFLATED);
    }

    /** Returns the address of the monitor that a thread waits to enter or to be notified on, or 0. */
    public static long awaitedBy(SimThread t) {
        return isQueued(t.vehicle()) ? monitorOf(t.vehicle()) : 0;
    }

    private static long monitorOf(Thread blocked) {
        return U.getLong(U.getLong(blocked, WAITER_OF_THREAD) + MONITOR_OF_WAITER);
    }

    /**
     * Fails if the VM's data are not where JDK 25 has them. Also loads all that {@link #isOutside} needs: a carrier that
     * loaded it there could wait for a monitor of the class loader behind the very thread that it asks about.
     *
     * @param blocked waits for {@code monitor}, which the caller owns
     */
    static void check(Thread blocked, Object monitor) {
        long address = monitorOf(blocked);
        DetsimHashes.findMonitors();
        int hash = System.identityHashCode(monitor);
        boolean found = DetsimHashes.stored(monitor) == hash
                && (IN_TABLE || isAwaited(blocked, monitor));
        long owner = found ? ownerOf(blocked) : 0;
        if (owner != ANONYMOUS && owner != Thread.currentThread().threadId()) {
            throw new IllegalStateException("the VM's ObjectWaiter and ObjectMonitor are not laid out as in JDK 25:"
                    + " monitor [" + Long.toHexString(address) + "], owner [" + owner
                    + "]. Run the simulation on a JDK 25 such as Eclipse Temurin.");
        }
        Snapshot.warmUp(blocked, monitor);
    }
}
