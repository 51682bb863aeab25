package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Scheduling points before calls that reach JDK code, for the calls that {@link DetsimAccessPoints} does not cover. They use the same
 * budget of accesses, but only in worlds with {@link DetsimWorld#hasCallPoints}. A call on an object without shared state does not count.
 *
 * <p>
 * Hooks whose names begin with {@code own} or {@code plain} are for the project's own classes, and those that begin with {@code memory}
 * are for the classes that {@code detsim.memory} names.
 */
public final class DetsimCallPoints {
    /** Of this many frequent calls, one counts as an access. */
    private static final int FREQUENT_CALLS = 32;
    /** A thread has more accesses left than this only inside a class initialiser that runs once in a JVM. */
    private static final int UNLIMITED = Integer.MAX_VALUE / 2;

    private DetsimCallPoints() {
    }

    /** Called before a call that is a point under every seed. */
    @ForceInline
    public static void shared() {
        if (DetsimMode.active != 0 && running() != null) {
            DetsimAccessPoints.access();
        }
    }

    /** Called before a call on a thread-safe object that is usually made for each byte or element. */
    @ForceInline
    public static void frequent() {
        if (DetsimMode.active != 0) {
            countFrequent(running());
        }
    }

    /** Called before a call that accesses plain memory through its arguments, such as {@code System.arraycopy}. */
    @ForceInline
    public static void plain() {
        if (DetsimAccessPoints.plainWorlds != 0 && running() != null) {
            DetsimAccessPoints.plain();
        }
    }

    /** Called before a call through a JDK type that is not thread-safe. */
    @ForceInline
    public static void plainCall(Object target) {
        if (DetsimAccessPoints.plainWorlds != 0) {
            countInPlainWorld(target);
        }
    }

    /** Called before a call that is a point if the object is thread-safe. */
    @ForceInline
    public static void call(Object target) {
        if (DetsimMode.active != 0) {
            count(target);
        }
    }

    /** Like {@link #call}, but any mutable JDK object counts in worlds with points in plain memory. */
    @ForceInline
    public static void ownCall(Object target) {
        if (DetsimMode.active != 0 && count(target) == DetsimObjectKinds.PLAIN) {
            DetsimAccessPoints.plainCall(target);
        }
    }

    /** Like {@link #call}, but any mutable JDK object counts in all worlds. */
    @ForceInline
    public static void memoryCall(Object target) {
        if (DetsimMode.active != 0 && count(target) == DetsimObjectKinds.PLAIN) {
            DetsimAccessPoints.access();
        }
    }

    /** {@link #call} for a method that an application interface declares. */
    @ForceInline
    public static void interfaceCall(Object target) {
        if (target instanceof DetsimInheritedCalls) {
            call(target);
        }
    }

    /** {@link #ownCall} for a method that an application interface declares. */
    @ForceInline
    public static void ownInterfaceCall(Object target) {
        if (target instanceof DetsimInheritedCalls) {
            ownCall(target);
        }
    }

    /** {@link #memoryCall} for a method that an application interface declares. */
    @ForceInline
    public static void memoryInterfaceCall(Object target) {
        if (target instanceof DetsimInheritedCalls) {
            memoryCall(target);
        }
    }

    @DontInline
    private static void countInPlainWorld(Object target) {
        DetsimContinuation thread = running();
        if (thread != null && thread.world.hasPlainPoints) {
            ownCall(target);
        }
    }

    /** Counts a call on a thread-safe object. Returns the object's kind, or {@code NONE} if the calling thread has no such points. */
    @DontInline
    private static int count(Object target) {
        DetsimContinuation thread = running();
        int kind = thread == null ? DetsimObjectKinds.NONE : DetsimObjectKinds.of(target);
        if (kind == DetsimObjectKinds.THREAD_SAFE) {
            DetsimAccessPoints.access();
        } else if (kind == DetsimObjectKinds.FREQUENT) {
            countFrequent(thread);
        }
        return kind;
    }

    /** Calls in an initialiser that only the first world runs must not shift the count of later calls. */
    private static void countFrequent(@Nullable DetsimContinuation thread) {
        if (thread != null && thread.accesses < UNLIMITED
                && (thread.world.hasPlainPoints || ++thread.frequentCalls % FREQUENT_CALLS == 0)) {
            DetsimAccessPoints.access();
        }
    }

    /** Returns the calling thread if it is in a world that has these points, else null. */
    @ForceInline
    private static @Nullable DetsimContinuation running() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.inside.hasCallPoints
                ? c.current : null;
    }
}
