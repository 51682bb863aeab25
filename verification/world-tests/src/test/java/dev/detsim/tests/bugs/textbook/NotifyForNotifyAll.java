package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;

/** A buffer for one element wakes one thread: if readers and a writer wait, the reader may wake a reader, and all sleep on. */
final class NotifyForNotifyAll {
    private final Runnable signal;
    private boolean full;

    private NotifyForNotifyAll(boolean all) {
        signal = all ? this::notifyAll : this::notify;
    }

    static void wrong() throws Exception {
        run(new NotifyForNotifyAll(false));
    }

    static void right() throws Exception {
        run(new NotifyForNotifyAll(true));
    }

    private static void run(NotifyForNotifyAll buffer) throws InterruptedException {
        Crew.run(() -> buffer.change(false), () -> buffer.change(false), () -> {
            buffer.change(true);
            buffer.change(true);
        });
    }

    /** Puts an element into the buffer, or takes it out. */
    private synchronized void change(boolean toFull) throws InterruptedException {
        while (full == toFull) {
            wait();
        }
        full = toFull;
        signal.run();
    }
}
