package java.lang;

import java.io.PrintStream;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.function.LongSupplier;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Looks for data races. Rewritten code tells it what orders threads; {@link DetsimRaceAccesses} and {@link DetsimCalleeAccesses} hear of accesses to plain memory. All of that
 * costs a test of one static field while no running world looks for races.
 */
public final class DetsimRaces {
    /** The number of running worlds that look for races. A plain field, so that the others pay next to nothing. */
    static int looking;

    private DetsimRaces() {
    }

    /**
     * A world that has not begun will look for races; random numbers are there if some of its reads are to be stale, else null. Unless it
     * {@code isExact}, a {@link DetsimRaceSampler} skips accesses in a long run.
     */
    public static synchronized void begin(DetsimWorld world, DetsimRace.Witness witness, LongSupplier draws,
            boolean isExact) {
        world.races = new DetsimRaceTable(witness, draws, isExact);
        DetsimStaleReads.worlds += draws == null ? 0 : 1;
        DetsimCalleeAccesses.worlds += draws == null ? 1 : 0;
        looking++;
    }

    /**
     * Reports the races that were still undecided when a world ended. Returns a bit set of the pairs of lines that have shared memory, which is
     * empty unless the world has looked for races.
     */
    public static long[] finish(DetsimWorld world) {
        if (world.races == null) {
            return new long[0];
        }
        DetsimOptimisticRead.abandonAll(world.races);
        return world.races.sharing.words;
    }

    /** Returns the sampler of a world that looks for races. */
    public static DetsimRaceSampler sampler(DetsimWorld world) {
        return world.races.sampler;
    }

    /** Such a world is over. */
    public static synchronized void end(DetsimWorld world) {
        if (world.races != null) {
            DetsimStaleReads.worlds -= world.races.draws == null ? 0 : 1;
            DetsimCalleeAccesses.worlds -= world.races.draws == null ? 1 : 0;
            looking--;
        }
    }

    /** The calling thread, if its world looks for races; null in real mode, in the scheduler's own code, and if its process was killed. */
    static DetsimRaceClock me() {
        DetsimContinuation c = Thread.currentCarrierThread() instanceof DetsimCarrier carrier && carrier.inside != null
                ? carrier.current : null;
        return c == null || c.dead || c.isPeeking || c.world.races == null ? null : awake(c);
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
            hand(o, DetsimRaceTable.VOLATILES, true, false);
        }
    }

    /** Others who acquire the object will see what the caller has done. */
    @ForceInline
    public static void release(Object o) {
        if (looking != 0) {
            hand(o, DetsimRaceTable.VOLATILES, false, true);
        }
    }

    private static void hand(Object o, int offset, boolean acquires, boolean releases) {
        DetsimRaceClock me = o == null ? null : me();
        if (me != null) {
            hand(me, o, offset, acquires, releases);
        }
    }

    /** A world with stale reads takes all volatile fields of an object for one variable, which allows fewer of them. */
    private static void hand(DetsimRaceClock me, Object o, int offset, boolean acquires, boolean releases) {
        DetsimRaceTable races = me.thread.world.races;
        int variable = races.draws == null ? offset : DetsimRaceTable.VOLATILES;
        if (acquires) {
            races.acquire(me, o, variable);
        }
        if (releases) {
            races.release(me, o, variable);
        }
    }

    /** The caller reads a volatile field, which has this qualified name and this hash code of it. */
    @ForceInline
    public static void acquireField(Object o, String field, int hash) {
        if (looking != 0) {
            field(o, field, hash, false);
        }
    }

    /** The caller writes a volatile field. */
    @ForceInline
    public static void releaseField(Object o, String field, int hash) {
        if (looking != 0) {
            field(o, field, hash, true);
        }
    }

    private static void field(Object o, String field, int hash, boolean writes) {
        DetsimRaceClock me = o != null && (writes || DetsimHashes.stored(o) != 0) ? me() : null;
        if (me != null) {
            hand(me, o, me.thread.world.races.offsets.of(o.getClass(), field, hash), !writes, writes);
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
        if (me == null) {
            return;
        }
        if (enters) {
            me.thread.world.races.acquire(me, o, DetsimRaceTable.MONITOR);
        } else {
            if (me.waitsOn == o) { // A wait has thrown, and the handler has left the monitor before any hook ran.
                me.waitsOn = null;
                me.thread.world.races.acquire(me, o, DetsimRaceTable.MONITOR);
            }
            me.thread.world.races.release(me, o, DetsimRaceTable.MONITOR);
        }
    }

    /** {@link #acquire} for an access through {@code Unsafe}. The base is null for native memory. */
    @ForceInline
    public static void acquireAt(Object base, long offset) {
        if (looking != 0) {
            at(base, offset, true, false);
        }
    }

    /** The same for {@link #release}. */
    @ForceInline
    public static void releaseAt(Object base, long offset) {
        if (looking != 0) {
            at(base, offset, false, true);
        }
    }

    /** The same for {@link #sync}. */
    @ForceInline
    public static void syncAt(Object base, long offset) {
        if (looking != 0) {
            at(base, offset, true, true);
        }
    }

    /** All elements of an array are one variable, and so are the static fields of a class and all native memory. */
    private static void at(Object base, long offset, boolean acquires, boolean releases) {
        boolean isField = base != null && !(base instanceof Class<?>) && !base.getClass().isArray();
        hand(base == null ? DetsimRaces.class : base, isField ? (int) offset : DetsimRaceTable.VOLATILES, acquires,
                releases);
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
            hand(base, DetsimRaceTable.VOLATILES, !writes, writes);
        }
    }

    /**
     * A {@code PrintStream} has entered a monitor. A program cannot read standard output back, so it cannot rely on the order of its prints. That
     * monitor therefore counts only if the program's own code runs under it, such as a {@code toString} in {@code printf}.
     */
    public static void lockStream(Object monitor) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && monitor instanceof PrintStream stream && me.thread.world.streams.isStandard(stream)) {
            DetsimUnorderedCalls.enterPrint(me, stream);
        }
        lock(monitor);
    }

    /** A {@code PrintStream} leaves a monitor. */
    public static void unlockStream(Object monitor) {
        DetsimRaceClock me = looking == 0 ? null : me();
        unlock(monitor);
        if (me != null && me.frame != null && me.frame.stream == monitor) {
            DetsimUnorderedCalls.exit();
        }
    }

    /** What the caller reads next may be what anybody has written before: a fence names no object. */
    public static void fence() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            me.thread.world.races.knowAll(me);
        }
    }

    /** The JDK's own fences serve single objects, whose accesses have hooks. Only a stale read must respect them. */
    public static void fenceOfJdk() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && me.thread.world.races.draws != null) {
            fence();
        }
    }

    /** Others may see what the caller has done as soon as they see one of its later writes. */
    public static void releaseFence() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            me.hasReleaseFence = true;
            me.thread.world.races.tick(me);
        }
    }

    /** An opaque write is a release only after a fence. */
    public static void opaqueAt(Object base, long offset) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && me.hasReleaseFence) {
            at(base, offset, false, true);
        }
    }

    /** Precedes and follows the program's own {@code LockSupport.unpark}, which orders only volatile accesses. */
    public static void unparks(boolean begins) {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null) {
            me.unparks = begins && me.thread.world.races.draws == null;
        }
    }

    /** The caller uses the network or a disk: others may learn from it, unless it only logs. */
    public static void device() {
        DetsimRaceClock me = looking == 0 ? null : me();
        if (me != null && !(me.frame != null && me.frame.logs)) {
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
            me.learn(ended.clock);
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
        if (me != null && me.frame != null && me.frame.logs) {
            ((DetsimHolder) holder).news.overhear(me);
        } else if (me != null) {
            ((DetsimHolder) holder).news.hear(me);
        }
    }
}
