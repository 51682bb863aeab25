package dev.detsim.tests.bugs.machines;

import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Rates of exchange that classes load when they are initialised. They wait for a connection that is opened meanwhile. A virtual thread keeps
 * its carrier while it waits in an initialiser: who opens the connection has none if there are as many such classes as processors.
 */
final class Rates {
    private static final CountDownLatch CONNECTED = new CountDownLatch(1);

    private Rates() {
    }

    /** Loads all, each in a thread of this kind, while a virtual thread connects. */
    static void load(Thread.Builder kind) throws InterruptedException {
        var loaders = List.of(kind.start(() -> Euro.rate()), kind.start(() -> Franc.rate()));
        Thread.sleep(1);
        Thread.startVirtualThread(CONNECTED::countDown);
        for (var loader : loaders) {
            loader.join();
        }
    }

    private static double loaded(double rate) {
        try {
            CONNECTED.await();
            return rate;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class Euro {
        private static final double RATE = loaded(1.17);

        static double rate() {
            return RATE;
        }
    }

    private static final class Franc {
        private static final double RATE = loaded(1.25);

        static double rate() {
            return RATE;
        }
    }
}
