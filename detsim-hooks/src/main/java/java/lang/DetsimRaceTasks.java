package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import jdk.internal.misc.Unsafe;

/**
 * Gives each task of a pool a vector clock of its own. A task happens after its submission, and not after the tasks that its worker has run
 * before. There are three exceptions: a pool with one thread, a task that uses state of its thread, and a queue that runs the program's code.
 */
public final class DetsimRaceTasks {
    private DetsimRaceTasks() {
    }

    /** The fields of a pool. Its getters may be overridden, and would then have scheduling points. */
    private static final class Pools {
        static final Unsafe U = Unsafe.getUnsafe();
        static final long CORE = U.objectFieldOffset(ThreadPoolExecutor.class, "corePoolSize");
        static final long MAXIMUM = U.objectFieldOffset(ThreadPoolExecutor.class, "maximumPoolSize");
        static final long LARGEST = U.objectFieldOffset(ThreadPoolExecutor.class, "largestPoolSize");
        static final long QUEUE = U.objectFieldOffset(ThreadPoolExecutor.class, "workQueue");
        static final long POOL = U.objectFieldOffset(ForkJoinWorkerThread.class, "pool");
        static final long PARALLELISM = U.objectFieldOffset(ForkJoinPool.class, "parallelism");
        static final long PREFIX = U.objectFieldOffset(ForkJoinPool.class, "workerNamePrefix");
    }

    /** Returns the caller's clock, unless its world has no tasks. With stale reads, only the order of this very run counts. */
    private static @Nullable DetsimRaceClock me() {
        DetsimRaceClock me = DetsimRaces.looking == 0 ? null : DetsimRaces.me();
        return me != null && me.thread.world.races.draws == null ? me : null;
    }

    /** Precedes the submission of a task. */
    public static void submit(@Nullable Object task) {
        DetsimRaceClock me = me();
        if (task != null && me != null) {
            DetsimShadow shadow = me.thread.world.races.synchronizer(task);
            int[] unpromised = me.unpromised;
            me.unpromised = DetsimRaceClock.NOTHING;
            me.thread.world.races.tell(me, shadow.news(DetsimRaceTable.SUBMISSION, false));
            me.unpromised = unpromised;
            if (me.frame != null) {
                me.frame.submitted = shadow;
            }
        }
    }

    /** Begins a task of a {@code ThreadPoolExecutor}. One with a single core thread and a real queue never grows in normal use. */
    public static void beginPooled(Object task, Object pool) {
        DetsimRaceClock me = me();
        if (me != null) {
            begin(me, task, Pools.U.getInt(pool, Pools.MAXIMUM) == 1
                    || Pools.U.getInt(pool, Pools.CORE) <= 1 && Pools.U.getInt(pool, Pools.LARGEST) == 1
                            && !(Pools.U.getReference(pool, Pools.QUEUE) instanceof SynchronousQueue) ? pool : null);
        }
    }

    /** Begins a {@code ForkJoinTask}, unless the program invokes it directly. The common pool has no prefix, and its size depends on the machine. */
    public static void beginForked(Object task) {
        DetsimRaceClock me = me();
        if (me != null && me.frame != null) {
            Object pool = me.thread.visible() instanceof ForkJoinWorkerThread worker
                    ? Pools.U.getReference(worker, Pools.POOL) : null;
            begin(me, task, pool != null && Pools.U.getInt(pool, Pools.PARALLELISM) == 1
                    && Pools.U.getReference(pool, Pools.PREFIX) != null ? pool : null);
        }
    }

    /** Begins a task of a {@code Timer}. */
    public static void beginTimed(Object task) {
        DetsimRaceClock me = me();
        if (me != null) {
            begin(me, task, me.thread);
        }
    }

    /** The pool is null unless it runs one task at a time. */
    private static void begin(DetsimRaceClock outer, Object task, @Nullable Object serialPool) {
        DetsimRaceTable races = outer.thread.world.races;
        DetsimShadow shadow = races.findSynchronizer(task);

        DetsimRaceClock me = races.beginTask(outer, task);
        boolean isSubmitted = shadow != null && shadow.acquire(me, DetsimRaceTable.SUBMISSION);
        me.serialPool = serialPool;
        if (serialPool != null) {
            races.acquire(me, serialPool, DetsimRaceTable.SERIES);
        }
        if (!isSubmitted || shadow.needsOrderOfQueue || !outer.isUnordered) {
            me.learn(outer);
            me.learn(outer.unpromised);
            races.tick(outer);
        }
    }

    /** Ends the current task, if it is this one or the argument is null. */
    public static void end(@Nullable Object task) {
        DetsimRaceClock me = me();
        if (me == null || me.outer == null || (task != null && task != me.task)) {
            return;
        }
        DetsimOptimisticRead.abandon(me);
        if (me.serialPool != null) {
            me.thread.world.races.release(me, me.serialPool, DetsimRaceTable.SERIES);
        }
        DetsimRaceClock outer = me.outer;
        if (me.usesThread || !outer.isUnordered) {
            outer.learn(me);
        } else {
            outer.overhear(me.times, me.slot, me.time);
        }
        outer.isUnordered |= outer.frame != null && outer.frame.isWorker;
        me.thread.clock = outer;
        me.thread.call = null;
        if (task != null) {
            // A thread that helps a ForkJoinPool leaves no trace in it. The methods that wait for a whole pool acquire this class.
            me.thread.world.races.release(outer, ForkJoinPool.class, DetsimRaceTable.VOLATILES);
        }
        me.outer = null;
        me.task = null;
        me.serialPool = null;
    }

    /** Precedes a use of a thread-local variable. Those with a class of the JDK's own hold only buffers and counters. */
    public static void useLocal(Object local) {
        if (DetsimRaces.looking != 0
                && (local.getClass().getClassLoader() != null || local.getClass().getName().startsWith("java.lang."))) {
            useThread();
        }
    }

    /** Precedes a use of the current thread. The task then follows the earlier ones of its thread that did so. */
    public static void useThread() {
        DetsimRaceClock me = me();
        if (me != null && !me.usesThread) {
            for (DetsimRaceClock task = me; task.outer != null; task = task.outer) {
                task.usesThread = true;
                me.learn(task.outer);
                me.thread.world.races.tick(task.outer);
            }
        }
    }
}
