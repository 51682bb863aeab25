package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MutableCallSite;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;

/** Follows a program for the search of error handling. Its methods run on the thread that causes the event, and may inject a fault there. */
public abstract class DetsimObserver {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The hooks read this field directly, because a debugger's step would stop in the JDK's getter. */
    private static final long TARGET = U.objectFieldOffset(CallSite.class, "target");

    /**
     * Has the target {@link #off} until the first world of the JVM gets an observer. C2 treats the target of a call site as a constant, so
     * it leaves the hooks out, and discards the code when the target changes. It is never invoked.
     */
    @Stable
    private static @Nullable MutableCallSite hooks;
    @Stable
    private static @Nullable MethodHandle off;

    /** Whether it wants to hear of {@link #returns} in the main code too. */
    public boolean followsMainCode;

    /** Creates an observer that no world has yet. */
    protected DetsimObserver() {
    }

    /** Creates the switch of the hooks. Call once, before the first world. */
    public static void install() {
        off = MethodHandles.constant(Object.class, "off");
        hooks = new MutableCallSite(off);
    }

    /** Turns the hooks on for the rest of the JVM's life. */
    static void enableHooks() {
        DetsimMode.enterReal();
        try {
            if (hooks != null && hooks.getTarget() == off) {
                hooks.setTarget(MethodHandles.constant(Object.class, "on"));
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns the observer of the calling code, or null. */
    @ForceInline
    static @Nullable DetsimObserver current() {
        MutableCallSite site = hooks;
        return site == null || U.getReference(site, TARGET) == off ? null : ofWorld();
    }

    private static @Nullable DetsimObserver ofWorld() {
        DetsimWorld world = DetsimWorld.current();
        return world == null ? null : world.observer;
    }

    /** The running thread is about to block, for at most so many nanoseconds unless they are 0. */
    public abstract void blocks(long timeoutNanos);

    /** The running thread begins a call of a channel that an interrupt ends. */
    public abstract void entersChannel();

    /** Code of the tests is about to make a call. {@code site} has its class, line and callee, as in {@code a.BTest:12 close}. */
    public abstract void calls(@Nullable Object receiver, String site);

    /** That call has returned or created an object. */
    public abstract void gets(Object result, String site);

    /** A method of the tests gets an exception as an argument. */
    public abstract void isTold(Throwable thrown);

    /** A method that could be a callback or a task is about to return. It is given as {@code a.B.run}. */
    public abstract void returns(String method);

    /** The program is about to call a method of JDBC. */
    public abstract void callsJdbc(@Nullable Object receiver, String method) throws Exception;

    /** The program has obtained a JDBC connection. */
    public abstract void connected(Object connection) throws Exception;

    /** The running thread has acquired a lock or some permits. */
    public abstract void acquired(Object synchronizer, String what);

    /** The running thread releases them. */
    public abstract void releases(Object synchronizer);
}
