package dev.detsim.servers.relay;

import dev.detsim.servers.process.Frame;
import java.io.IOException;

/** The simulated counterpart of one socket of the server. */
interface Link {
    /** Handles a frame that the tracer has sent for the socket. */
    void receive(Frame frame) throws IOException;

    /** Continues after the selector has found the simulated socket ready. */
    default void proceed() throws IOException {
    }
}
