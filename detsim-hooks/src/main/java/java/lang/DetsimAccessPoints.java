package java.lang;

import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points before accesses that other threads can see: called from rewritten code of the application. A thread is granted
 * a number of accesses, and the world is asked when they are used up, so that all others cost a subtraction.
 */
public final class DetsimAccessPoints {
    /** Which accesses are points in this JVM, in a word. Set by the agent. */
    public static volatile String level = "off";

    /**
     * The number of running worlds that have points in plain memory, too. It is a plain static field, which is all that an access to
     * plain memory costs in the others.
     */
    public static int plainWorlds;

    /** As many calls as it takes until they are compiled with counters. */
    private static final int WARM = 20_000;

    private DetsimAccessPoints() {
    }

    /** Before an access to a field or an array, before a monitor is entered, and before calls of what threads share. */
    @ForceInline
    public static void access() {
        if (DetsimMode.active != 0 && isUsedUp()) {
            ask(true);
        }
    }

    /** Before a call on an object that threads may share, such as a {@code Map}: it is a point if the object is made for that. */
    @ForceInline
    public static void call(Object target) {
        if (DetsimMode.active != 0 && isUsedUp()) {
            ask(isShared(target));
        }
    }

    /** Before an access to plain memory in the project's own classes: it is a point in some worlds. */
    @ForceInline
    public static void plain() {
        if (plainWorlds != 0) {
            count();
        }
    }

    /**
     * Takes both branches of the hooks of plain memory, before there is any world. The compiler leaves out a branch that was never taken,
     * and would compile all code with these hooks again when the first world takes it.
     */
    public static void warmUp() {
        for (int i = 0; i < WARM; i++) {
            plainWorlds = i % 8 / 7;
            plain();
            plainCall(null);
            ownCall(null);
            DetsimCallPoints.plain();
            DetsimCallPoints.plainCall(null);
            DetsimPlainHooks.adds(null, null, null, 0);
            DetsimPlainHooks.puts(null, 0, null, null, null);
        }
        plainWorlds = 0;
    }

    private static void count() {
        DetsimContinuation thread = inPlainWorld();
        if (thread != null && --thread.accesses < 0) {
            askForPlain();
        }
    }

    /** The calling thread if it is in a world with points in plain memory, else null. */
    private static DetsimContinuation inPlainWorld() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.inside.hasPlainPoints
                ? c.current : null;
    }

    /**
     * Before a call in the project's own classes on an object that is made for one thread, such as an {@code ArrayList}: in some worlds it is
     * a point, and others may run within the call, too.
     */
    @ForceInline
    public static void plainCall(Object target) {
        if (plainWorlds != 0) {
            enter(target);
            count();
        }
    }

    private static void enter(Object target) {
        DetsimContinuation thread = inPlainWorld();
        if (thread != null) {
            thread.called = target;
        }
    }

    /** In the middle of a method of the JDK that changes a plain object: others may run if the project's own code has called it. */
    static void within(Object changed) {
        DetsimContinuation thread = inPlainWorld();
        if (thread != null && thread.called == changed) {
            count();
        }
    }

    /** The same as {@link #call} in the project's own classes, where the object may be a plain one. */
    @ForceInline
    public static void ownCall(Object target) {
        if (DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null
                && c.current != null) {
            if (c.inside.hasPlainPoints) {
                c.current.called = target;
            }
            if (--c.current.accesses < 0) {
                askForOwn(target, c.inside.hasPlainPoints);
            }
        }
    }

    private static void askForOwn(Object target, boolean isPlainWorld) {
        boolean isShared = isShared(target);
        if (isPlainWorld && !isShared) {
            askForPlain();
        } else {
            ask(isShared);
        }
    }

    private static boolean isUsedUp() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null
                && --c.current.accesses < 0;
    }

    /** A dead thread only gives its locks back, unless it is in a loop. */
    private static void ask(boolean isSeen) {
        DetsimCarrier c = DetsimCarrier.current();
        if (c.current.dead) {
            c.inside.spun();
        } else {
            c.inside.access(isSeen);
        }
    }

    private static void askForPlain() {
        DetsimCarrier c = DetsimCarrier.current();
        if (c.current.dead) {
            c.inside.spun();
        } else {
            c.inside.plainAccess();
        }
    }

    private static boolean isShared(Object target) {
        return target != null && DetsimObjectKinds.isThreadSafe(target, DetsimWorld.current().hasCallPoints);
    }
}
