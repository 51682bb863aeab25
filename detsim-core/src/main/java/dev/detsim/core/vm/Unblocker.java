package dev.detsim.core.vm;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Holds the JVM's unblocker thread while worlds run. That thread lets virtual threads go on when their monitor becomes
 * free, at moments that no seed decides. It is caught in a hook of {@code VirtualThread.unblock}, serves the threads
 * outside worlds from there, and returns to the JDK when no world has run for a while.
 */
public final class Unblocker {
    /** Nanoseconds between two looks at the list while there is something on it. */
    private static final long BUSY = 10_000;
    /**
     * The time by which each pause is longer than the one before, while the list is empty: waking up costs processor
     * time.
     */
    private static final long IDLE = 1_000_000;
    private static final int LONGEST = 10;
    /** Looks in vain with no world after which the thread is given back: about a tenth of a second. */
    private static final int LINGER = 10;
    /** Maximum number of polls while the thread is captured. Their pauses add up to about a minute. */
    private static final int MAX_POLLS = 150_000;
    private static final String ADVICE = "a simulation needs working virtual threads. Make sure that no virtual threads"
            + " outside simulations occupy all carriers, and try the JVM without other agents and with -Xshare:off";

    private static final Object GUARD = new Object();
    private static int worlds;
    private static boolean captured;

    private Unblocker() {
    }

    /** A world begins; returns when the thread is ours. */
    public static void acquire() {
        synchronized (GUARD) {
            if (!captured) {
                capture();
            }
            worlds++;
        }
    }

    /** A world has ended. */
    public static void release() {
        synchronized (GUARD) {
            worlds--;
        }
    }

    /** Whether the thread is ours at the moment. */
    public static boolean isCaptured() {
        synchronized (GUARD) {
            return captured;
        }
    }

    /**
     * Catches the unblocker. We hold it at the first thread that it wakes, put a thread of ours at the end of the VM's
     * list, let the unblocker work up to that one, and keep it there: only then has it nothing left to do.
     */
    private static void capture() {
        Trap trap = new Trap();
        DetsimSchedulingHooks.capture = trap;
        try {
            listed();
            trap.awaitHeld();
            trap.keepAt(listedAlone());
            captured = true;
        } finally {
            DetsimSchedulingHooks.capture = null;
            trap.open();
        }
    }

    private static Thread listedAlone() {
        while (true) {
            boolean wasEmpty = VmList.isEmpty();
            Thread last = listed();
            VmList.check(wasEmpty, last);
            MonitorOwner.checkSuccessor(last);
            if (DetsimVirtualThreads.get().isLastListed(last)) {
                return last;
            }
            VmList.serveOutside();
        }
    }

    /** A new virtual thread that has waited for a monitor and is now on the VM's list. */
    static Thread listed() {
        Object monitor = new Object();
        Thread thread = Thread.ofVirtual().name("detsim-unblocker").unstarted(() -> {
            synchronized (monitor) {
                monitor.notifyAll();
            }
        });
        synchronized (monitor) {
            thread.start();
            awaitQueued(thread);
            MonitorOwner.check(thread, monitor);
        }
        return thread;
    }

    /** Waits until a virtual thread has queued for a monitor, and fails if the thread ends instead. */
    static void awaitQueued(Thread thread) {
        // A thread that is still on its carrier has the carrier's state, which may be blocked by something else.
        await(() -> !thread.isAlive() || thread.getState() == Thread.State.BLOCKED && MonitorOwner.isQueued(thread),
                MAX_POLLS, "a new virtual thread to reach a monitor");
        if (!thread.isAlive()) {
            throw new IllegalStateException("virtual thread [" + thread.getName() + "] ended before it ran its task: "
                    + ADVICE);
        }
    }

    /** Polls a condition with growing pauses, and fails if it does not become true. */
    static void await(BooleanSupplier condition, int maxPolls, String what) {
        boolean wasInterrupted = false;
        try {
            for (int polls = 0; !condition.getAsBoolean(); polls++) {
                if (polls == maxPolls) {
                    throw new IllegalStateException("timed out waiting for [" + what + "]: " + ADVICE);
                }
                wasInterrupted |= Thread.interrupted(); // An interrupt would end each pause at once.
                DetsimPatience.pause(polls);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean mayLeave() {
        synchronized (GUARD) {
            if (worlds == 0) {
                captured = false;
                return true;
            }
            return false;
        }
    }

    /** The hook that the unblocker meets. */
    private static final class Trap implements DetsimSchedulingHooks.Capture {
        private volatile boolean held;
        private volatile Thread last;
        private volatile boolean kept;

        void awaitHeld() {
            await(() -> held, MAX_POLLS, "the JVM to unblock a virtual thread");
        }

        void keepAt(Thread thread) {
            last = thread;
            await(() -> kept, MAX_POLLS, "the JVM to unblock its remaining virtual threads");
        }

        /** Lets the unblocker go if it was not to be kept. */
        void open() {
            if (last == null) {
                last = Thread.currentThread();
            }
        }

        /** The unblocker is the first to come: nobody else unblocks before it is held. */
        @Override
        public boolean unblock(Thread vehicle) {
            if (!held) {
                held = true;
                while (last == null) {
                    Thread.onSpinWait();
                }
            }
            if (vehicle == last) {
                kept = true;
                serve();
            }
            return false;
        }

        private static void serve() {
            int pause = 0;
            int idle = 0;
            while (idle < LINGER || !mayLeave()) {
                boolean served = VmList.serveOutside() > 0;
                pause = served ? 0 : Math.min(pause + 1, LONGEST);
                idle = served || DetsimMode.active > 0 ? 0 : idle + 1;
                LockSupport.parkNanos(served ? BUSY : pause * IDLE);
            }
        }
    }
}
