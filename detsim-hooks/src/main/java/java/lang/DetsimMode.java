package java.lang;

import jdk.internal.reflect.CallerSensitive;
import jdk.internal.reflect.Reflection;
import jdk.internal.vm.Continuation;

/**
 * Whether the calling thread is in a world. While a thread of a world does the JVM's own work it is in real mode, and
 * counts as outside.
 */
public final class DetsimMode {
    /**
     * The number of worlds that run in this JVM. It is a plain static field, which is all that a hook costs where no
     * world runs.
     */
    public static int active;

    private DetsimMode() {
    }

    /** Whether the caller is in a world: the guard of many rows. */
    public static boolean inWorld() {
        return DetsimWorld.current() != null;
    }

    /** Head of a class initialiser. */
    @CallerSensitive
    public static void enterInitializer(String className) {
        DetsimProject.initializing(className);
        DetsimWorld w = DetsimWorld.current();
        if (w != null && DetsimLoaders.isOfProcess(Reflection.getCallerClass())) {
            enterStep();
        } else if (w != null) {
            DetsimStack.smallProbe.run();
            w.enterInitializer(className);
        }
    }

    /** End of a class initialiser: of this class, or null if its class file is too old to name it. */
    @CallerSensitive
    public static void exitInitializer(Class<?> type) {
        DetsimProject.initialized(type);
        DetsimWorld w = DetsimWorld.current();
        boolean ofProcess = w != null && DetsimLoaders.isOfProcess(Reflection.getCallerClass());
        if (ofProcess) {
            exitStep();
            return;
        }
        try {
            DetsimOldObjects.initialized(type);
        } finally {
            if (w != null) {
                w.exitInitializer();
            }
        }
    }

    /**
     * Until {@link #exitStep} nobody else in the world runs, unless the caller blocks. For methods of the JDK that hold a lock which
     * all worlds share: if one gave way there, others of its world would wait for it, and behind them other worlds.
     */
    public static void enterStep() {
        wholeSteps(1);
    }

    /** Undoes {@link #enterStep}. */
    public static void exitStep() {
        wholeSteps(-1);
    }

    private static void wholeSteps(int more) {
        if (inWorld() && DetsimCarrier.current().current instanceof DetsimContinuation c) {
            c.wholeSteps += more;
        }
    }

    /**
     * Real mode begins: hooks do the real thing, and a contended lock blocks the carrier in real time, so that virtual order
     * does not move. For the JVM's own work (linking, class loading, transformers) and for locks that all worlds share.
     */
    public static void enterReal() {
        if (active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c) {
            if (c.current != null) {
                DetsimStack.smallProbe.run();
                Continuation.pin();
                if (c.real == 0) {
                    DetsimPermitHooks.save(c);
                    c.random.save(c.current.vehicle);
                }
            }
            if (c.real++ == 0) {
                c.outer = c.inside;
                c.inside = null;
                if (c.outer != null && c.outer.timesRealMode) {
                    c.realSince = System.nanoTime();
                }
                c.marked = c.current != null && DetsimVirtualThreads.get().pin(c.current);
            }
        }
    }

    /** Enters real mode, and also switches to the static fields that classes have outside the worlds. */
    public static void enterOutside() {
        enterReal();
        DetsimThreadView view = DetsimThreadView.current();
        if (view != null) {
            view.leaveProcess();
        }
    }

    /** Undoes {@link #enterOutside}. */
    public static void exitOutside() {
        DetsimThreadView view = DetsimThreadView.current();
        if (view != null) {
            view.returnToProcess();
        }
        exitReal();
    }

    /** Undoes {@link #enterReal}. */
    public static void exitReal() {
        if (active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.real > 0) {
            if (--c.real == 0) {
                c.inside = c.outer;
                if (c.outer != null && c.outer.timesRealMode) {
                    c.outer.realModeNanos += System.nanoTime() - c.realSince;
                }
                if (c.marked) {
                    DetsimVirtualThreads.get().unpin(c.current);
                }
            }
            if (c.current != null) {
                Continuation.unpin();
                if (c.real == 0) {
                    DetsimPermitHooks.restore(c);
                    c.random.restore(c.current.vehicle);
                }
            }
        }
    }
}
