package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.atomic.AtomicReference;

/** A service is stopped while it starts: its thread, which is not noted down yet, is left. */
final class StopDuringStart {
    private final AtomicReference<Thread> worker = new AtomicReference<>();
    private volatile boolean stopped;

    static void wrong() throws Exception {
        var service = new StopDuringStart();
        Crew.run(service::startUnguarded, service::stopUnguarded);
    }

    static void right() throws Exception {
        var service = new StopDuringStart();
        Crew.run(service::start, service::stop);
    }

    private void startUnguarded() throws InterruptedException {
        if (!stopped) {
            Thread thread = new Thread(this::work);
            thread.start();
            worker.set(thread);
            thread.join();
        }
    }

    private void stopUnguarded() {
        stopped = true;
        Thread thread = worker.get();
        if (thread != null) {
            thread.interrupt();
        }
    }

    private void start() throws InterruptedException {
        Thread thread = new Thread(this::work);
        synchronized (this) {
            if (stopped) {
                return;
            }
            thread.start();
            worker.set(thread);
        }
        thread.join();
    }

    private synchronized void stop() {
        stopUnguarded();
    }

    private void work() {
        try {
            Thread.sleep(Long.MAX_VALUE);
        } catch (InterruptedException e) {
            // stopped
        }
    }
}
