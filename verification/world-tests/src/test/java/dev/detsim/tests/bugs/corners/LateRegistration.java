package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;

/** Workers join a phase themselves: who waits for its end may come before they do, and waits for nobody. */
final class LateRegistration {
    private static final int WORKERS = 2;
    private final Phaser phaser = new Phaser(1);
    private final AtomicInteger done = new AtomicInteger();

    static void wrong() throws Exception {
        var work = new LateRegistration();
        work.run(() -> {
            work.phaser.register();
            work.carryOut();
        });
    }

    static void right() throws Exception {
        var work = new LateRegistration();
        work.phaser.bulkRegister(WORKERS);
        work.run(work::carryOut);
    }

    private void run(Runnable worker) {
        for (int i = 0; i < WORKERS; i++) {
            new Thread(worker).start();
        }
        phaser.arriveAndAwaitAdvance();
        Crew.check(done.get() == WORKERS, "the phase is over before its work");
    }

    private void carryOut() {
        done.incrementAndGet();
        phaser.arriveAndDeregister();
    }
}
