package dev.detsim.runner.output.viewer;

/**
 * A state of a node, or a fault, from one event of a run to another.
 *
 * @param state what it is
 * @param node  whose state it is; empty for a fault
 * @param from  number of the event that begins it
 * @param to    number of the event that ends it, or of events if none does
 * @param words what began it
 */
record Span(State state, String node, int from, int to, String words) {
    /** What lasts. */
    enum State {
        /** The node has no process. */
        DOWN,
        /** Its threads do not run. */
        PAUSED,
        /** A partition separates it from at least half of the nodes. */
        CUT,
        /** A fault of the network or of a disk is in force. */
        FAULT
    }

    Span until(int end) {
        return new Span(state, node, from, end, words);
    }
}
