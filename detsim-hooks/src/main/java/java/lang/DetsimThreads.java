package java.lang;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.ThreadContainer;

/**
 * Platform threads of the code under test. Such a thread is a facade: it stays the object that the code sees, while a
 * virtual thread, its vehicle, runs its code.
 */
public final class DetsimThreads {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** A facade keeps its continuation where a platform thread keeps its scoped values, which the vehicle has instead. */
    private static final long CONTINUATION = U.objectFieldOffset(Thread.class, "scopedValueBindings");
    static final int ID_BITS = 32;

    private DetsimThreads() {
    }

    /** The size of the stack that a platform thread was made with, in bytes; 0 if it has none of its own. */
    public static long stackSizeOf(Thread thread) {
        return U.getLong(U.getReference(thread, StackSize.HOLDER), StackSize.SIZE);
    }

    /** Where a thread keeps it. Nested, as this class is used while the JVM starts. */
    private static final class StackSize {
        private static final long HOLDER = DetsimMembers.offset("java.lang.Thread", "holder");
        private static final long SIZE = DetsimMembers.offset("java.lang.Thread$FieldHolder", "stackSize");
    }

    /** The continuation of a facade that was started, or null. */
    static DetsimContinuation of(Thread thread) {
        return U.getReference(thread, CONTINUATION) instanceof DetsimContinuation c ? c : null;
    }

    /** The state that others see. HotSpot knows nothing of what a platform thread waits for in a system call, and says that it runs. */
    public static Thread.State stateOf(DetsimContinuation c) {
        return c.awaitsDevice && c.view.facade != null ? Thread.State.RUNNABLE : c.vehicle.threadState();
    }

    /** Makes {@code thread} the facade of a continuation. */
    public static void bind(Thread thread, DetsimContinuation c) {
        c.view.facade = thread;
        Thread vehicle = c.vehicle;
        vehicle.setInheritableThreadLocals(thread.inheritableThreadLocals());
        vehicle.setContextClassLoader(thread.getContextClassLoader());
        U.putReference(vehicle, CONTINUATION, U.getReference(thread, CONTINUATION));
        if (thread.interrupted) {
            vehicle.interrupt();
        }
        U.putReferenceRelease(thread, CONTINUATION, c);
    }

    /** Ends a facade: it is no longer alive, and threads that join it go on. */
    public static void end(DetsimContinuation c) {
        DetsimCompletionHooks.threadEnds(c);
        Thread facade = c.facade();
        ThreadContainer container = facade.threadContainer();
        if (container != null) {
            container.remove(facade);
        }
        synchronized (facade) {
            facade.interrupted = c.vehicle.interrupted;
            c.ended = true;
            facade.notifyAll();
        }
    }

    /**
     * Hands an exception to the handler of the thread, as the VM does: what the handler throws is printed by its name. A
     * killed thread has no handler.
     */
    public static void uncaught(DetsimContinuation c, Throwable exception) {
        if (c.dead) {
            return;
        }
        Thread t = c.visible();
        c.world.streams.endsThread(exception);
        try {
            t.getUncaughtExceptionHandler().uncaughtException(t, exception);
        } catch (Throwable e) {
            if (!c.dead) {
                DetsimOutputHooks.err(System.err).println("\nException: " + e.getClass().getName()
                        + " thrown from the UncaughtExceptionHandler in thread \"" + t.getName() + "\"");
                c.world.uncaught(e);
            }
        }
        c.world.streams.endsThread(null);
    }

    static Thread vehicle(Thread facade) {
        return of(facade).vehicle;
    }

    /** The base of the thread ids of a simulated process, whose number is its own in the JVM. */
    public static long idBase(long process) {
        return (process << ID_BITS) + 1_000_000;
    }

    /** The number of the simulated process that gave an id to a thread; 0 if none did. */
    public static long processOfId(long id) {
        return id >>> ID_BITS;
    }
}
