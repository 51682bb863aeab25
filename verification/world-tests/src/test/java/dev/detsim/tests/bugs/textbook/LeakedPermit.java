package dev.detsim.tests.bugs.textbook;

import java.util.concurrent.Semaphore;

/** A permit is given back at the end of the work, but not if the work is broken off. */
final class LeakedPermit {
    private final Semaphore permits = new Semaphore(1);

    static void wrong() throws Exception {
        var pool = new LeakedPermit();
        pool.run(pool::workWithoutFinally);
    }

    static void right() throws Exception {
        var pool = new LeakedPermit();
        pool.run(pool::work);
    }

    private interface Work {
        void run() throws InterruptedException;
    }

    private void run(Work work) throws InterruptedException {
        var worker = new Thread(() -> {
            try {
                work.run();
            } catch (InterruptedException e) {
                // given up
            }
        });
        worker.start();
        worker.interrupt();
        permits.acquire();
    }

    private void workWithoutFinally() throws InterruptedException {
        permits.acquire();
        Thread.sleep(1);
        permits.release();
    }

    private void work() throws InterruptedException {
        permits.acquire();
        try {
            Thread.sleep(1);
        } finally {
            permits.release();
        }
    }
}
