package dev.detsim.net.protocol;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * An application protocol whose messages appear in events as one-line summaries, and that {@link dev.detsim.Calls} can select. HTTP/1.1 and gRPC
 * are built in. To add a protocol, provide an implementation through {@link java.util.ServiceLoader}.
 *
 * <p>Decoders run only in recorded runs and for a test that selects calls. They run outside the simulation, with static fields that no node has.
 * For a hold, a summary must depend only on the bytes, and be reported at the last byte of its message. Its first word is the call's method.
 */
public interface Protocol {
    /** Returns a decoder for one new TCP connection, which may turn out to carry another protocol. */
    Decoder newDecoder();

    /** An end of a connection. */
    enum Side {
        /** The end that connected. */
        CLIENT,
        /** The end that accepted the connection. */
        SERVER
    }

    /** Decodes both directions of one connection. The first decoder that reports a message keeps the connection for itself. */
    @FunctionalInterface
    interface Decoder {
        /**
         * Consumes the next bytes that one side wrote. Writes arrive in order, and may be split anywhere.
         *
         * @param sender    the side that wrote the bytes
         * @param bytes     a read-only buffer that is valid during this call only
         * @param summaries takes a short line for each message; the line is shown with the packet that carries the last byte that was
         *                  consumed from {@code bytes} before the call
         * @return false if the connection does not carry this protocol, or no longer does; the decoder is then not called again
         */
        boolean decode(Side sender, ByteBuffer bytes, Consumer<String> summaries);
    }
}
