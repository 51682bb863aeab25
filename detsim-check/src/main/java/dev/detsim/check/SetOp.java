package dev.detsim.check;

/** An operation on a set of numbers; see {@link SetChecker}. */
public sealed interface SetOp {

    /**
     * Adds an element. The output is ignored.
     *
     * @param element a number that no other operation of the history adds
     */
    record Add(long element) implements SetOp {
        @Override
        public String toString() {
            return "add " + element;
        }
    }

    /** Reads the set. The output has all its elements, in any order. */
    record Read() implements SetOp {
        @Override
        public String toString() {
            return "read";
        }
    }
}
