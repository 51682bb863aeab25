package dev.detsim.check;

/** An operation on a counter that starts at 0; see {@link CounterChecker}. */
public sealed interface CounterOp {

    /**
     * Changes the counter. The output is ignored.
     *
     * @param delta the change, which can be negative
     */
    record Add(long delta) implements CounterOp {
        @Override
        public String toString() {
            return "add " + delta;
        }
    }

    /** Reads the counter. The output is its value. */
    record Read() implements CounterOp {
        @Override
        public String toString() {
            return "read";
        }
    }
}
