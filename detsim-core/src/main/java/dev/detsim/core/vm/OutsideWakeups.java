package dev.detsim.core.vm;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The wakeups that threads outside a world send to its threads. Any thread may add one, and the world's loop delivers them between steps.
 *
 * <p>An {@code unpark} may be left over from a real wait that has ended. It is dropped if the thread's next wait cannot need it: a pause, a
 * wait for a simulated device, or a wait for a synchronizer that has not released it. Any other wait may be for the real thread, so it ends, and the sweep warns.
 */
public final class OutsideWakeups {
    private final DetsimVirtualThreads kernel = DetsimVirtualThreads.get();
    private final Queue<SimThread> runnable = new ConcurrentLinkedQueue<>();
    private final Queue<SimThread> unparked = new ConcurrentLinkedQueue<>();

    OutsideWakeups() {
    }

    /** Adds a thread that the JDK has already made runnable. */
    void submit(SimThread thread) {
        runnable.add(thread);
    }

    /** Adds a call of {@code unpark} that has had no effect yet. */
    public void unpark(SimThread thread) {
        unparked.add(thread);
    }

    boolean isEmpty() {
        return runnable.isEmpty() && unparked.isEmpty();
    }

    /** Wakes the threads. An {@code unpark} of a thread that is not parked stays pending. */
    void deliver(Course course, Consumer<SimThread> ready) {
        for (SimThread thread = runnable.poll(); thread != null; thread = runnable.poll()) {
            course.wokenFromOutside();
            ready.accept(thread);
        }
        unparked.removeIf(thread -> !thread.linked || tryUnpark(course, thread));
    }

    private boolean tryUnpark(Course course, SimThread thread) {
        if (!kernel.isParked(thread)) {
            return false;
        }
        boolean isPause = thread.vehicle().getState() == Thread.State.TIMED_WAITING
                && LockSupport.getBlocker(thread.vehicle()) == null;
        if (!isPause && !thread.awaitsDevice && !DetsimBlockers.wouldParkAgain(thread)) {
            course.wokenFromOutside();
            kernel.unpark(thread);
        }
        return true;
    }
}
