package dev.detsim.check;

/** An operation on a queue or log of numbers; see {@link QueueChecker}. */
public sealed interface QueueOp {

    /**
     * Sends a message. The output is ignored.
     *
     * @param message a number that no other operation of the history sends
     */
    record Send(long message) implements QueueOp {
        @Override
        public String toString() {
            return "send " + message;
        }
    }

    /** Receives messages. The output has those that the client has handled, in their order, and can be empty. */
    record Receive() implements QueueOp {
        @Override
        public String toString() {
            return "receive";
        }
    }
}
