package dev.detsim.net.call;

/** The sending end of one direction of a TCP connection, behind a {@link CallProxy}. It ignores all calls once the connection is dead. */
public interface Outlet {
    /** Appends bytes to the stream, even if the send buffer is full. */
    void send(long now, byte[] bytes, int offset, int length);

    /** Ends the stream. */
    void finish(long now);

    /** Resets both ends of the connection. */
    void reset();
}
