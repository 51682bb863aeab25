package java.lang;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points before calls that reach JDK code, for the calls that {@link DetsimAccessPoints} does not cover. They use the same
 * budget of accesses. A call on an object without shared state does not count.
 *
 * <p>
 * Hooks whose names begin with {@code own} or {@code plain} are for code whose plain memory has points in some worlds, and those that begin with {@code memory}
 * are for the classes that {@code detsim.memory} names.
 */
public final class DetsimCallPoints {
    /** Of this many frequent calls, one counts as an access. */
    private static final int FREQUENT_CALLS = 32;

    private DetsimCallPoints() {
    }

    /** Called before a call on a thread-safe object that is usually made for each byte or element. */
    @ForceInline
    public static void frequent(int site) {
        if (DetsimMode.active != 0) {
            countFrequent(site);
        }
    }

    /** Called before a lock is released. A thread that is killed here continues, because no handler would release the lock for it. */
    @ForceInline
    public static void release(int site) {
        if (DetsimMode.active != 0) {
            accessWithoutDying(site);
        }
    }

    /** Passes a point at which a kill takes effect only later. */
    @DontInline
    static void accessWithoutDying(int site) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null && !thread.dead) {
            try {
                passSecondary(site, false);
            } catch (Error e) {
                if (!thread.dead) {
                    throw e;
                }
            }
        }
    }

    /** Called before an action whose moment few programs can observe. It is a point in the worlds that have points in plain memory. */
    @ForceInline
    public static void rare(int site) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            passSecondary(site, true);
        }
    }

    /** Like {@link #rare}, in code that has points in plain memory in all worlds. */
    @ForceInline
    public static void memoryRare(int site) {
        if (DetsimMode.active != 0) {
            passSecondary(site, false);
        }
    }

    @DontInline
    private static void passSecondary(int site, boolean isPlain) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread == null || isPlain && !thread.world.hasPlainPointsAt(site)) {
            return;
        }
        thread.isAtSecondaryPoint = true;
        try {
            if (isPlain) {
                DetsimAccessPoints.plain(site);
            } else {
                DetsimAccessPoints.access(site);
            }
        } finally {
            thread.isAtSecondaryPoint = false;
        }
    }

    /** Called before a call through a JDK type that is not thread-safe. */
    @ForceInline
    public static void plainCall(Object target, int site) {
        if (DetsimAccessPoints.plainWorlds != 0 && DetsimAccessPoints.ownMark() != null) {
            countInPlainWorld(target, site);
        }
    }

    /** Called before a call that is a point if the object is thread-safe. */
    @ForceInline
    public static void call(Object target, int site) {
        if (DetsimMode.active != 0) {
            count(target, site);
        }
    }

    /** Like {@link #call}, but any mutable JDK object counts in worlds with points in plain memory. */
    @ForceInline
    public static void ownCall(Object target, int site) {
        if (DetsimMode.active != 0 && count(target, site) == DetsimObjectKinds.PLAIN) {
            DetsimAccessPoints.plainCall(target, site);
        }
    }

    /** Like {@link #call}, but any mutable JDK object counts in all worlds. */
    @ForceInline
    public static void memoryCall(Object target, int site) {
        if (DetsimMode.active != 0 && count(target, site) == DetsimObjectKinds.PLAIN) {
            DetsimAccessPoints.access(site);
        }
    }

    /** {@link #call} for a method that an application interface declares. */
    @ForceInline
    public static void interfaceCall(Object target, int site) {
        if (target instanceof DetsimInheritedCalls) {
            call(target, site);
        }
    }

    /** {@link #ownCall} for a method that an application interface declares. */
    @ForceInline
    public static void ownInterfaceCall(Object target, int site) {
        if (target instanceof DetsimInheritedCalls) {
            ownCall(target, site);
        }
    }

    /** {@link #memoryCall} for a method that an application interface declares. */
    @ForceInline
    public static void memoryInterfaceCall(Object target, int site) {
        if (target instanceof DetsimInheritedCalls) {
            memoryCall(target, site);
        }
    }

    @DontInline
    private static void countInPlainWorld(Object target, int site) {
        DetsimContinuation thread = DetsimAccessPoints.inPlainWorld(site);
        if (thread == null || target == null) {
            return;
        }
        if (target.getClass() == thread.plainClass) {
            DetsimAccessPoints.countPlainCall(thread, target, site);
        } else if (DetsimObjectKinds.isAlwaysPlain(target.getClass())) {
            thread.plainClass = target.getClass();
            DetsimAccessPoints.countPlainCall(thread, target, site);
        } else {
            ownCall(target, site);
        }
    }

    /** Counts a call on a thread-safe object. Returns the object's kind, or {@code NONE} outside a world. */
    @DontInline
    private static int count(Object target, int site) {
        DetsimContinuation thread = DetsimCarrier.running();
        int kind = thread == null ? DetsimObjectKinds.NONE : DetsimObjectKinds.of(target);
        if (kind == DetsimObjectKinds.THREAD_SAFE) {
            if (thread.world.hasPlainPointsAt(site)) {
                thread.passed = target;
            }
            DetsimAccessPoints.access(site);
        } else if (kind == DetsimObjectKinds.FREQUENT) {
            countFrequent(site);
        }
        return kind;
    }

    /** Calls in an initialiser that only the first world runs must not shift the count of later calls. */
    @DontInline
    private static void countFrequent(int site) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null && !thread.isInSharedInitializer() && !thread.skips(site)
                && (thread.world.hasPlainPoints || ++thread.frequentCalls % FREQUENT_CALLS == 0)) {
            DetsimAccessPoints.access(site);
        }
    }
}
