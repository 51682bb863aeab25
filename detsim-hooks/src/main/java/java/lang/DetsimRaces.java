package java.lang;

import java.io.ByteArrayOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.function.LongSupplier;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Looks for data races. Rewritten code tells it what orders threads; {@link DetsimRaceAccesses} hears of accesses to plain memory. All of that
 * costs a test of one static field while no running world looks for races.
 */
public final class DetsimRaces {
    /** The number of running worlds that look for races. A plain field, so that the others pay next to nothing. */
    static int looking;

    private DetsimRaces() {
    }

    /** A world that has not begun will look for races; random numbers are there if some of its reads are to be stale, else null. */
    public static synchronized void begin(DetsimWorld world, DetsimRace.Witness witness, LongSupplier draws) {
        world.races = new DetsimRaceTable(witness, draws);
        DetsimStaleReads.worlds += draws == null ? 0 : 1;
        looking++;
    }

    /** Such a world is over. */
    public static synchronized void end(DetsimWorld world) {
        if (world.races != null) {
            DetsimStaleReads.worlds -= world.races.draws == null ? 0 : 1;
            looking--;
        }
    }

    /** The calling thread, if its world looks for races; null in real mode, in the scheduler's own code, and if its process was killed. */
    static DetsimRaceClock me() {
        DetsimContinuation c = Thread.currentCarrierThread() instanceof DetsimCarrier carrier && carrier.inside != null
                ? carrier.current : null;
        return c == null || c.dead || c.world.races == null ? null : awake(c);
    }

    /** Acquires the monitor of a wait once the thread holds it again. An interrupted thread is mounted, and runs hooks, before that. */
    private static DetsimRaceClock awake(DetsimContinuation c) {
        DetsimRaceClock me = c.world.races.clockOf(c);
        Object monitor = me.waitsOn;
        if (monitor != null && Thread.holdsLock(monitor)) {
            me.waitsOn = null;
            c.world.races.acquire(me, monitor, DetsimRaceTable.MONITOR);
        }
        return me;
    }

    /** The caller sees what others did before they released the object. */
    @ForceInline
    public static void acquire(Object o) {
        if (looking != 0) {
            hand(o, true, false);
        }
    }

    /** Others who acquire the object will see what the caller has done. */
    @ForceInline
    public static void release(Object o) {
        if (looking != 0) {
            hand(o, false, true);
        }
    }

    /** Both, for what reads and writes at once. */
    @ForceInline
    public static void sync(Object o) {
        if (looking != 0) {
            hand(o, true, true);
        }
    }

    private static void hand(Object o, boolean acquires, boolean releases) {
        DetsimRaceClock me = o == null ? null : me();
        if (me != null && acquires) {
            me.thread.world.races.acquire(me, o, DetsimRaceTable.VOLATILES);
        }
        if (me != null && releases) {
            me.thread.world.races.release(me, o, DetsimRaceTable.VOLATILES);
        }
    }

    /** The caller has entered a monitor. */
    @ForceInline
    public static void lock(Object monitor) {
        if (looking != 0) {
            monitor(monitor, true);
        }
    }

    /** The caller leaves a monitor. */
    @ForceInline
    public static void unlock(Object monitor) {
        if (looking != 0) {
            monitor(monitor, false);
        }
    }

    private static void monitor(Object o, boolean enters) {
        DetsimRaceClock me = o == null ? null : me();
        // At each print, a standard stream locks its own writer, and the buffer with the last output of its process.
        if (me == null
                || me.printsOn != null && (o instanceof OutputStreamWriter || o instanceof ByteArrayOutputStream)) {
            return;
        }
        if (enters) {
            me.thread.world.races.acquire(me, o, DetsimRaceTable.MONITOR);
        } else {
            me.thread.world.races.release(me, o, DetsimRaceTable.MONITOR);
        }
    }

    /** {@link #acquire} for the base object of an access through {@code Unsafe}, which is null for native memory. */
    @ForceInline
    public static void acquireBase(Object base) {
        acquire(base == null ? DetsimRaces.class : base);
    }

    /** The same for {@link #release}. */
    @ForceInline
    public static void releaseBase(Object base) {
        release(base == null ? DetsimRaces.class : base);
    }

    /** The same for {@link #sync}. */
    @ForceInline
    public static void syncBase(Object base) {
        sync(base == null ? DetsimRaces.class : base);
    }

    /** Looked up when a field is first accessed through a method handle. */
    private static final class Handles {
        static final long MEMBER = DetsimMembers.offset("java.lang.invoke.DirectMethodHandle", "member");
    }

    /** The caller accesses a field through this method handle; {@link #fieldBase} follows. */
    public static void fieldHandle(Object handle) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && Unsafe.getUnsafe().getReference(handle, Handles.MEMBER) instanceof Member field) {
            me.volatileHandle = Modifier.isVolatile(field.getModifiers()) ? (MethodHandle) handle : null;
        }
    }

    /** The object that has that field. */
    public static void fieldBase(Object base) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && me.volatileHandle != null) {
            boolean writes = me.volatileHandle.type().returnType() == void.class;
            me.volatileHandle = null;
            hand(base, !writes, writes);
        }
    }

    /**
     * A {@code PrintStream} has entered a monitor. A program cannot read standard output back, so it cannot rely on the order of its prints. That
     * monitor therefore counts only if the program's own code runs under it, such as a {@code toString} in {@code printf}.
     */
    public static void lockStream(Object monitor) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && me.printsOn == monitor) {
            me.printDepth++;
        } else if (me != null && me.printsOn == null && monitor instanceof PrintStream stream
                && me.thread.world.streams.isStandard(stream)) {
            me.printsOn = stream;
            me.printDepth = 1;
            me.accessedInPrint = false;
        } else {
            lock(monitor);
        }
    }

    /** A {@code PrintStream} leaves a monitor. */
    public static void unlockStream(Object monitor) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me == null || me.printsOn != monitor) {
            unlock(monitor);
        } else if (--me.printDepth == 0) {
            me.printsOn = null;
            if (me.accessedInPrint) {
                unlock(monitor);
            }
        }
    }

    /** What the caller reads next may be what anybody has written before: a fence names no object. */
    public static void fence() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            me.thread.world.races.knowAll(me);
        }
    }

    /** The caller uses the network or a disk: others may learn from it. */
    public static void device() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            me.thread.world.races.device(me);
        }
    }

    /** The caller lets go of a monitor and waits; it has it back when it goes on. */
    static void waiting(Object monitor) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && Thread.holdsLock(monitor)) {
            me.thread.world.races.release(me, monitor, DetsimRaceTable.MONITOR);
            me.waitsOn = monitor;
        }
    }

    /** A thread becomes runnable, by the caller or by a device; callers outside of its world leave no trace. */
    static void woken(DetsimContinuation thread) {
        if (looking != 0 && thread.world.races != null && DetsimCarrier.current() instanceof DetsimCarrier c
                && c.home == thread.world) {
            thread.world.races.woken(me(), thread);
        }
    }

    /** The caller sees that a thread has ended. */
    static void joined(DetsimContinuation ended) {
        DetsimRaceClock me = looking == 0 || ended == null || ended.clock == null ? null : me();
        if (me != null && ended.world == me.thread.world) {
            me.thread.world.races.seen(me, ended.clock);
        }
    }

    /** The caller has initialised a class. */
    static void initialized(DetsimHolder holder) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            holder.news = new DetsimRaceNews();
            me.thread.world.races.tell(me, holder.news);
        }
    }

    /** The caller uses a class, which happens after the initialisation of that class. */
    @ForceInline
    public static void holder(Object holder) {
        if (looking != 0) {
            learn(holder);
        }
    }

    private static void learn(Object holder) {
        DetsimRaceClock me = holder instanceof DetsimHolder h && h.news != null ? me() : null;
        if (me != null) {
            ((DetsimHolder) holder).news.hear(me);
        }
    }
}
