package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.ContinuationScope;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points before accesses that other threads can see: called from rewritten code of the application. A thread is granted
 * a number of accesses, and the world is asked when they are used up, so that all others cost a subtraction.
 *
 * <p>
 * Only the test whether any world needs a hook is inlined. Inlining more makes the JIT compiler spend more time than the calls cost.
 * Each hook takes its site: a constant that identifies the instruction, and that is the same in every JVM.
 */
public final class DetsimAccessPoints {
    /** The bit that is set in a site of a library, and clear in a site of the project's own classes. */
    public static final int IN_LIBRARY = 1;

    /** Which accesses are points in this JVM, in a word. Set by the agent. */
    public static volatile String level = "off";

    /**
     * The number of running worlds that have points in plain memory, too. While there is none, reading this field is all that an access to
     * plain memory costs.
     */
    public static int plainWorlds;

    /** As many calls as it takes until they are compiled with counters. */
    private static final int WARM = 20_000;
    private static final int WARM_BATCH = 200;

    /** The site of all points inside JDK methods. Like each site, it is a hash of its name in plans. */
    private static final int WITHIN_JDK = "collection".hashCode() << 1;

    private DetsimAccessPoints() {
    }

    /** Before an access to a field or an array, before a monitor is entered, and before calls of what threads share. */
    @ForceInline
    public static void access(int site) {
        if (DetsimMode.active != 0) {
            countAccess(site);
        }
    }

    @DontInline
    private static void countAccess(int site) {
        if (isDue(site)) {
            ask(true);
        }
    }

    /** Before a call on an object that threads may share, such as a {@code Map}: it is a point if the object is made for that. */
    @ForceInline
    public static void call(Object target, int site) {
        if (DetsimMode.active != 0) {
            countCall(target, site);
        }
    }

    @DontInline
    private static void countCall(Object target, int site) {
        if (isDue(site)) {
            ask(isShared(target));
        }
    }

    /** Before an access to plain memory: it is a point in some worlds. */
    @ForceInline
    public static void plain(int site) {
        if (plainWorlds != 0 && ownMark() != null) {
            count(site);
        }
    }

    /**
     * Marks a new thread of a world with points in plain memory, so that the hooks make no call in the threads of other worlds. The mark is
     * in a field that the JDK uses only for carriers.
     */
    static void mark(DetsimContinuation thread) {
        thread.vehicle.setContinuation(thread);
    }

    /** Returns null if the calling thread has no points in plain memory. A boolean would add blocks to each hook, which slows C1 down. */
    @ForceInline
    static @Nullable Object ownMark() {
        return Thread.currentThread().getContinuation();
    }

    /**
     * Takes all branches of the hooks of plain memory, before there is any world. The compiler leaves out a branch that was never taken,
     * and would compile all code with these hooks again when the first world takes it.
     */
    public static void warmUp() {
        Runnable calls = new Runnable() {
            @Override
            public void run() {
                callPlainHooks();
            }
        };
        ContinuationScope scope = new ContinuationScope("warm-up");
        for (int i = 0; i < WARM; i += 2 * WARM_BATCH) {
            calls.run();
            new Continuation(scope, calls).run(); // A carrier counts as marked.
        }
    }

    private static void callPlainHooks() {
        for (int i = 0; i < WARM_BATCH; i++) {
            plainWorlds = i % 8 / 7;
            plain(0);
            plainCall(null, 0);
            ownCall(null, 0);
            DetsimCallPoints.plainCall(null, 0);
            DetsimCallPoints.rare(0);
            DetsimPlainHooks.adds(null, null, null, 0);
            DetsimPlainHooks.puts(null, 0, null, null, null);
        }
        plainWorlds = 0;
    }

    @DontInline
    private static void count(int site) {
        DetsimContinuation thread = inPlainWorld(site);
        if (thread != null && thread.isDue(site)) {
            askForPlain();
        }
    }

    /** The calling thread if it is in a world where this site's plain memory has points, else null. */
    @ForceInline
    static DetsimContinuation inPlainWorld(int site) {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null
                && c.inside.hasPlainPointsAt(site) ? c.current : null;
    }

    /**
     * Before a call on an object that is made for one thread, such as an {@code ArrayList}: in some worlds it is a point, and others may run
     * within the call, too.
     */
    @ForceInline
    public static void plainCall(Object target, int site) {
        if (plainWorlds != 0 && ownMark() != null) {
            enter(target, site);
        }
    }

    @DontInline
    private static void enter(Object target, int site) {
        DetsimContinuation thread = inPlainWorld(site);
        if (thread != null) {
            countPlainCall(thread, target, site);
        }
    }

    /** Counts a call on a plain object, for a thread that {@link #inPlainWorld} has returned. */
    @ForceInline
    static void countPlainCall(DetsimContinuation thread, Object target, int site) {
        if (thread.called != target) {
            thread.called = target;
        }
        if (thread.isDue(site)) {
            askForPlain();
        }
    }

    /** In the middle of a method of the JDK that changes a plain object: others may run if code with plain-memory points has called it. */
    static void within(Object changed) {
        DetsimContinuation thread = inPlainWorld(WITHIN_JDK);
        if (thread != null && thread.called == changed) {
            count(DetsimLogCalls.site(WITHIN_JDK));
        }
    }

    /** Called before a call that already has its point, so that others may also run within the call. */
    @ForceInline
    public static void receiver(Object target, int site) {
        if (plainWorlds != 0 && ownMark() != null) {
            noteReceiver(target, site);
        }
    }

    @DontInline
    private static void noteReceiver(Object target, int site) {
        if (inPlainWorld(site) instanceof DetsimContinuation thread) {
            thread.called = target;
        }
    }

    /** Remembers the receiver of a JDK method, for a hook in its middle that cannot see the receiver. */
    static void entered(Object target) {
        DetsimContinuation thread = inPlainWorld(WITHIN_JDK);
        if (thread != null) {
            thread.isInCalled = thread.called == target;
        }
    }

    /** Like {@link #within}, for the receiver that was last passed to {@link #entered}. */
    static void withinEntered() {
        DetsimContinuation thread = inPlainWorld(WITHIN_JDK);
        if (thread != null && thread.isInCalled) {
            count(DetsimLogCalls.site(WITHIN_JDK));
        }
    }

    /** The same as {@link #call} in code with plain-memory points, where the object may be a plain one. */
    @ForceInline
    public static void ownCall(Object target, int site) {
        if (DetsimMode.active != 0) {
            countOwnCall(target, site);
        }
    }

    @DontInline
    private static void countOwnCall(Object target, int site) {
        if (Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null) {
            boolean isPlain = c.inside.hasPlainPointsAt(site);
            if (isPlain) {
                c.current.called = target;
            }
            if (c.current.isDueAtShared(site)) {
                askForOwn(target, isPlain);
            }
        }
    }

    /**
     * Called before a thread initialises a class. If it is already initialising another class, it may be preempted here, which exposes
     * initialisers that wait for each other.
     */
    static void beforeInitializing(Class<?> type) {
        if (DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null
                && c.current != null && c.current.pins > 0 && !c.current.skipsPoint()) {
            access("initialize #1 in ".concat(type.getName()).concat(".<clinit>()").hashCode() << 1);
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

    @ForceInline
    private static boolean isDue(int site) {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null
                && c.current.isDueAtShared(site);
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
        return target != null && DetsimObjectKinds.isThreadSafe(target);
    }
}
