package dev.detsim.tests.kernel;

import java.util.concurrent.CountDownLatch;

/** A class that is being initialised until it is told to end. */
public final class SlowInitializer {
    static {
        Gate.BEGUN.countDown();
        try {
            Gate.END.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private SlowInitializer() {
    }

    /** Needs the class. */
    public static int pass() {
        return 1;
    }

    /** What tells that it has begun, and may end. */
    public static final class Gate {
        /** Open once the initialiser runs. */
        public static final CountDownLatch BEGUN = new CountDownLatch(1);
        /** To be opened by the test. */
        public static final CountDownLatch END = new CountDownLatch(1);

        private Gate() {
        }
    }
}
