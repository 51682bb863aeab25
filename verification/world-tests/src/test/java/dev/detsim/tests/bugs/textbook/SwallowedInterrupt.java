package dev.detsim.tests.bugs.textbook;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A worker takes the interrupt that should end it for a disturbance of its job, and waits for the next one for ever. */
final class SwallowedInterrupt {
    private final BlockingQueue<Integer> jobs = new LinkedBlockingQueue<>();
    private final boolean kept;

    private SwallowedInterrupt(boolean kept) {
        this.kept = kept;
    }

    static void wrong() throws Exception {
        new SwallowedInterrupt(false).run();
    }

    static void right() throws Exception {
        new SwallowedInterrupt(true).run();
    }

    private void run() throws InterruptedException {
        var worker = new Thread(this::work);
        worker.start();
        jobs.put(1);
        worker.interrupt();
        worker.join();
    }

    private void work() {
        try {
            while (true) {
                carryOut(jobs.take());
            }
        } catch (InterruptedException e) {
            // the end of the worker
        }
    }

    private void carryOut(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            if (kept) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
