package dev.detsim.tests.rewriting;

/** A class that only a running simulation loads. */
final class Ledger {
    private Ledger() {
    }

    static synchronized void locked(Runnable task) {
        task.run();
    }

    static void check(int value, String message) {
        if (value != 2) {
            throw new AssertionError(message);
        }
    }
}
