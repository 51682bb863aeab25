package dev.detsim.tests.options;

/** Static state, which each node has for itself by default. */
final class Counter {
    private static int count;

    private Counter() {
    }

    static int next() {
        return ++count;
    }
}
