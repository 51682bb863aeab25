package dev.detsim;

import java.time.Duration;

/**
 * Keeps messages of {@link Calls} from arriving. A hold that never gets a message fails the test with an {@link AssertionError}, which lists the
 * calls that did occur. A held message outlasts the end of its sender's process, but on TCP not a reset or a power failure.
 */
public interface CallHold extends Fault {
    /** Waits for at most a minute of virtual time until a message is held, and returns its call. */
    Call await() throws InterruptedException;

    /** Does the same with another timeout. */
    Call await(Duration timeout) throws InterruptedException;

    /** Ends the hold, and sends its messages on in their order. It fails if none has been held yet. */
    void release();

    /**
     * Ends the hold, and discards its messages. It fails if none has been held yet. A gRPC call ends with {@code UNAVAILABLE}, and the server sees
     * a cancellation. A mailbox's message is lost. Any other connection is reset, because TCP cannot lose only a part of a stream.
     */
    void drop();

    /** Ends the hold, and sends any messages on. {@link Network#heal} does the same. */
    @Override
    void close();
}
