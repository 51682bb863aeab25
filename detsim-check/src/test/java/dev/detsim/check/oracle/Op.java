package dev.detsim.check.oracle;

/** An operation of a generated history. Unless its ending is {@code OK}, its output means nothing and its end is later than every event. */
record Op<I, O>(String client, I input, O output, Ending ending, int start, int end) {

    enum Ending {
        OK, UNKNOWN, FAILED
    }

    boolean isOk() {
        return ending == Ending.OK;
    }

    boolean isFailed() {
        return ending == Ending.FAILED;
    }

    boolean precedes(Op<?, ?> other) {
        return end < other.start;
    }

    boolean mayReturn(O result) {
        return !isOk() || output.equals(result);
    }

    @Override
    public String toString() {
        return "\n" + client + ": " + input + " -> " + (isOk() ? output : ending) + " [" + start + ".."
                + (isOk() ? end : "") + "]";
    }
}
