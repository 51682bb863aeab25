package dev.detsim.tests.peek;

/** A client that shares a class with its server. */
final class Client {
    private Client() {
    }

    static boolean ask(long millis) throws InterruptedException {
        if (millis > 0) {
            Thread.sleep(millis);
        }
        return Leader.term == 0;
    }
}
