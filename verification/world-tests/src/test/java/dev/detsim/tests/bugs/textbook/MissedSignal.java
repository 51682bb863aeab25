package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;

/** Whether to wait is decided before the lock is taken: the signal is given in between, and nobody gives it again. */
final class MissedSignal {
    private volatile boolean ready;

    static void wrong() throws Exception {
        var signal = new MissedSignal();
        Crew.run(signal::awaitUnlocked, signal::give);
    }

    static void right() throws Exception {
        var signal = new MissedSignal();
        Crew.run(signal::await, signal::give);
    }

    private void awaitUnlocked() throws InterruptedException {
        if (!ready) {
            synchronized (this) {
                wait();
            }
        }
    }

    private synchronized void await() throws InterruptedException {
        while (!ready) {
            wait();
        }
    }

    private synchronized void give() {
        ready = true;
        notifyAll();
    }
}
