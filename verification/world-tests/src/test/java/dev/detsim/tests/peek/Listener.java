package dev.detsim.tests.peek;

/** A class whose initializer needs a property of its node. */
final class Listener {
    static final int PORT = Integer.parseInt(System.getProperty("port"));
    static int connections;

    private Listener() {
    }
}
