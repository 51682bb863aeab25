package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.misc.TerminatingThreadLocal;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;

/**
 * A platform thread that carries the simulated threads of one world at a time, and of that world one thread at a time. Its
 * fields belong to that thread.
 */
public final class DetsimCarrier extends Thread {
    /** The world it works for; null between two. */
    public DetsimWorld home;
    /** The world that hooks on this carrier see; null in the scheduler's own code and in real mode. */
    public DetsimWorld inside;
    /** The simulated thread that is mounted, or null. */
    public DetsimContinuation current;
    /** Linux's number of this thread; 0 before it runs. */
    public volatile int nativeId;
    /** How many calls of {@code Detsim.escape} are going on. */
    public int escapes;
    /** The reason of the outermost of those calls. */
    public String escapeReason;
    /** The number of calls of {@code Integration.call} in progress. */
    public int integrationCalls;
    /** How many native methods of simulated libraries are going on, one in another. */
    int nativeCalls;
    /** What such a library has called has thrown this, which C code cannot see: its native method throws it. Set by the core. */
    public Throwable thrownInNative;
    /** What it has for them; null before it has run one. Set by the core. */
    public Object natives;
    /** Whether it looks again and again for a lock that a thread outside of its world holds. */
    public volatile boolean awaitsLock;
    /** Whether an error was thrown into what runs on it, which may not have come yet. */
    volatile boolean stopped;
    /** Nesting of real mode. */
    int real;
    /** The real time at which real mode began, if the world {@linkplain DetsimWorld#timesRealMode times} it. */
    long realSince;
    /** Whether real mode has marked the mounted thread as pinned. */
    boolean marked;
    /** Whether the mounted thread had its parking permit when real mode began. */
    boolean hadPermit;
    /** Whether the mounted thread was beginning a simulated wait when real mode began. */
    boolean wasParking;
    /** The random state of the mounted thread when real mode began. */
    final DetsimRandom.SavedState random = new DetsimRandom.SavedState();
    /** The value of {@link #inside} before real mode began. */
    DetsimWorld outer;
    /** The view for code that runs on the carrier itself, with no thread mounted. */
    private final DetsimThreadView view = new DetsimThreadView(this, DetsimHolderTable.OUTSIDE);

    /** A daemon carrier that works for no world yet, with a stack of so many bytes. */
    public DetsimCarrier(Runnable loop, long stackSize) {
        super(null, loop, "detsim-carrier", stackSize, false);
        setDaemon(true);
    }

    /**
     * Leaves its world behind as {@code Thread.exit} would, so that it can go to another one as a new thread would. False if
     * something of the old one is left: it should work for no other.
     */
    public boolean forget() {
        boolean isClean = current == null && inside == null && real == 0;
        if (isClean) {
            clear();
        }
        home = null;
        Unsafe.getUnsafe().fullFence();
        if (stopped) {
            DetsimStop.await();
        }
        return isClean && !stopped;
    }

    private void clear() {
        if (terminatingThreadLocals() != null) {
            TerminatingThreadLocal.threadTerminated();
            setTerminatingThreadLocals(null);
        }
        clearReferences();
        outer = null;
        interrupted();
    }

    /** Whether it does the JVM's own work at the moment, such as to load and rewrite a class. May be asked by any thread. */
    public boolean worksForTheJvm() {
        return real > escapes;
    }

    /** Keeps the random numbers that the program's own real call has used from being repeated. Call before real mode ends. */
    public void keepRandomState() {
        if (current != null) {
            random.save(current.vehicle);
        }
    }

    /** The carrier of the caller, or null outside worlds. */
    public static DetsimCarrier current() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c ? c : null;
    }

    /** Returns the calling thread if it is in a world, else null. */
    @ForceInline
    static @Nullable DetsimContinuation running() {
        return DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null
                ? c.current : null;
    }

    /** The mounted thread has left: what follows is the scheduler's own. */
    void leave() {
        current = null;
        inside = null;
    }

    /** Lets hooks see the world while the loop runs code of the test (invariants), or code for a process; returns whose it was. */
    public DetsimHolderTable enterWorld(DetsimHolderTable process) {
        inside = home;
        return view.see(process);
    }

    /** Undoes {@link #enterWorld}. */
    public void exitWorld() {
        inside = null;
        view.see(DetsimHolderTable.OUTSIDE);
    }
}
