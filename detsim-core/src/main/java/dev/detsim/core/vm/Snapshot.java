package dev.detsim.core.vm;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The VM's knowledge of a thread that does not run: {@code jdk.internal.vm.ThreadSnapshot}, by reflection. */
public final class Snapshot {
    private static final Class<?> TYPE = type();
    private static final Method OF = method("of", Thread.class);
    private static final Method STATE = method("threadState");
    private static final Method STACK = method("stackTrace");
    private static final Method PARK_BLOCKER = method("parkBlocker");
    private static final Method BLOCKED_ON = method("blockedOn");
    private static final Method WAITING_ON = method("waitingOn");
    private static final Method OWNS_ANY = method("ownsMonitors");
    private static final Method OWNED = method("ownedMonitorsAt", int.class);
    /** Number of calls after which the JDK has generated its last code for a method handle: {@code CUSTOMIZE_THRESHOLD}, plus one. */
    private static final int WARM_UP_CALLS = 128;
    private static volatile boolean isWarm;
    private final Object snapshot;
    private final Object waitsFor;

    private Snapshot(Thread vehicle, Object snapshot) {
        this.snapshot = snapshot;
        Object blocker = blocker();
        waitsFor = blocker != null || !isInWait() ? blocker : lockedAndAwaitedBy(vehicle);
    }

    /**
     * Makes the JDK generate all code that snapshots need. That takes locks of the JDK, for which a carrier could otherwise queue behind the
     * virtual thread that it is inspecting, and deadlock.
     *
     * @param blocked waits for {@code monitor}, which the caller owns
     */
    static void warmUp(Thread blocked, Object monitor) {
        if (isWarm) {
            return;
        }
        of(blocked).owned();
        Snapshot own = of(Thread.currentThread());
        own.owns(monitor);
        own.lockedAndAwaitedBy(blocked);
        for (int call = 0; call < WARM_UP_CALLS; call++) {
            Object s = invoke(OF, null, blocked);
            invoke(OWNED, s, 0);
            for (Method getter : List.of(STATE, STACK, PARK_BLOCKER, BLOCKED_ON, WAITING_ON, OWNS_ANY)) {
                try {
                    invoke(getter, s);
                } catch (IllegalStateException _) {
                    // The getter is for another state of the thread. The call counts all the same.
                }
            }
        }
        isWarm = true;
    }

    /** Looks at a virtual thread; null if it has ended. */
    public static Snapshot of(Thread vehicle) {
        Object s = invoke(OF, null, vehicle);
        return s == null ? null : new Snapshot(vehicle, s);
    }

    /** The frames of a virtual thread alone, the innermost first; none if it has ended. */
    public static StackTraceElement[] frames(Thread vehicle) {
        Object s = invoke(OF, null, vehicle);
        return s == null ? new StackTraceElement[0] : (StackTraceElement[]) invoke(STACK, s);
    }

    /** Its state. */
    public Thread.State state() {
        return (Thread.State) invoke(STATE, snapshot);
    }

    /** Its frames, the innermost first. */
    public StackTraceElement[] stack() {
        return (StackTraceElement[]) invoke(STACK, snapshot);
    }

    /**
     * The object that the thread waits for: a monitor, the object of {@code wait}, or the blocker that it parked with;
     * or null.
     */
    public Object waitsFor() {
        return waitsFor;
    }

    private Object blocker() {
        return switch (state()) {
            case BLOCKED -> isInWait() || invoke(PARK_BLOCKER, snapshot) == null ? invoke(BLOCKED_ON, snapshot)
                    : innermostMonitor();
            case WAITING, TIMED_WAITING -> {
                Object monitor = invoke(WAITING_ON, snapshot);
                yield monitor != null ? monitor : invoke(PARK_BLOCKER, snapshot);
            }
            case NEW, RUNNABLE, TERMINATED -> null;
        };
    }

    /**
     * Returns the monitor that a blocked thread is entering. The VM lists it as owned if the thread still has a park blocker, as it does after a
     * kill has unwound it from {@code LockSupport.park}.
     */
    private Object innermostMonitor() {
        return ((Stream<?>) invoke(OWNED, snapshot, 0)).findFirst().orElse(null);
    }

    /** There the VM tells no object any more once it has compiled the method; but the thread has locked it before. */
    private boolean isInWait() {
        StackTraceElement[] stack = stack();
        return stack.length > 0 && stack[0].getMethodName().equals("wait0");
    }

    private Object lockedAndAwaitedBy(Thread vehicle) {
        return IntStream.range(0, stack().length).boxed().flatMap(depth -> (Stream<?>) invoke(OWNED, snapshot, depth))
                .filter(m -> m != null && MonitorOwner.isAwaited(vehicle, m)).findFirst().orElse(null);
    }

    /** The monitors that it owns. A thread in {@code Object.wait} still lists the one that it waits on: left out. */
    public List<Object> owned() {
        List<Object> owned = new ArrayList<>();
        int frames = (Boolean) invoke(OWNS_ANY, snapshot) ? stack().length : 0;
        for (int depth = 0; depth < frames; depth++) {
            owned.addAll(ownedAt(depth));
        }
        return owned;
    }

    /** Whether it owns this very monitor, which may be equal to others. */
    public boolean owns(Object monitor) {
        return owned().stream().anyMatch(m -> m == monitor);
    }

    /** The locks that the thread took in one of its frames, 0 being the innermost. */
    public List<Object> ownedAt(int depth) {
        List<Object> owned = new ArrayList<>();
        ((Stream<?>) invoke(OWNED, snapshot, depth)).filter(m -> m != null && m != waitsFor).forEach(owned::add);
        return owned;
    }

    private static Class<?> type() {
        try {
            return Class.forName("jdk.internal.vm.ThreadSnapshot");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Method method(String name, Class<?>... parameters) {
        try {
            return DetsimModules.open(TYPE.getDeclaredMethod(name, parameters));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object invoke(Method m, Object target, Object... args) {
        try {
            return m.invoke(target, args);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot take a snapshot of a thread", e);
        }
    }
}
