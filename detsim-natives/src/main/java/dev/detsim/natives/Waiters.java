package dev.detsim.natives;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** The threads of a process that wait in C code for something at an address: a mutex, a condition, a futex. */
final class Waiters {
    private final Map<Long, ArrayDeque<Waiter>> all = new HashMap<>();

    /** A thread that begins to wait. */
    static final class Waiter {
        private final Thread thread = Thread.currentThread();
        private boolean woken;

        /** Waits until somebody wakes it. */
        void await() {
            while (!woken) {
                LockSupport.park();
            }
        }
    }

    /** Returns the waiters for a mutex or futex: those of all processes if it lies in a mapped file, and otherwise the calling process's. */
    static Waiters at(long address) {
        return SharedMutexes.includes(address) ? SharedMutexes.current().waiters : NativeProcess.current().waiters;
    }

    /** Somebody who wakes others at this address wakes the calling thread, too, from now on. */
    Waiter add(long address) {
        Waiter made = new Waiter();
        all.computeIfAbsent(address, a -> new ArrayDeque<>()).add(made);
        return made;
    }

    /** Waits so many nanoseconds at most; whether somebody has woken it. */
    boolean await(long address, Waiter waiter, long nanos) {
        long end = DetsimWorld.current().nanoTime() + nanos;
        for (long left = nanos; !waiter.woken && left > 0; left = end - DetsimWorld.current().nanoTime()) {
            LockSupport.parkNanos(left);
        }
        if (!waiter.woken) {
            remove(address, waiter);
        }
        return waiter.woken;
    }

    private void remove(long address, Waiter waiter) {
        ArrayDeque<Waiter> waiting = all.get(address);
        if (waiting != null && waiting.remove(waiter) && waiting.isEmpty()) {
            all.remove(address);
        }
    }

    /** Wakes the first ones, and returns their number. */
    int wake(long address, int most) {
        ArrayDeque<Waiter> waiting = all.get(address);
        int woken = 0;
        for (; woken < most && waiting != null && !waiting.isEmpty(); woken++) {
            Waiter first = waiting.remove();
            first.woken = true;
            if (waiting.isEmpty()) {
                all.remove(address, waiting);
            }
            LockSupport.unpark(first.thread);
        }
        return woken;
    }
}
