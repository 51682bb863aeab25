package dev.detsim;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A call from one node to another: a gRPC call, an HTTP/1.1 request, a message of a {@link Mailbox}, or a message that a decoder of the
 * program's own protocol reports. It shows what the two sides have sent so far, whether or not that has arrived.
 */
public interface Call {
    /** Returns the name of the node that makes the call. */
    String caller();

    /** Returns the name of the node that is called. */
    String target();

    /**
     * Returns the method: {@code shop.Orders/Place} for gRPC, {@code POST /orders} without a query for HTTP, the simple name of the message's
     * class for a mailbox, and the first word of the summary for a decoder.
     */
    String method();

    /** Returns the time that was left when the call was sent. Only gRPC and {@link Mailbox#ask} have deadlines. */
    Optional<Duration> deadline();

    /** Returns the caller's messages. Only a gRPC stream has several. */
    List<Message> requests();

    /** Returns the target's messages. A decoder reports replies as calls of their own. */
    List<Message> replies();

    /** Returns the name of gRPC's status code, the HTTP status such as {@code 200}, or {@code OK} for an answered {@link Mailbox#ask}. */
    Optional<String> status();

    /**
     * Returns the latest of the {@link #requests}.
     *
     * @throws IllegalStateException if there is none
     */
    Message request();

    /**
     * Returns the latest of the {@link #replies}.
     *
     * @throws IllegalStateException if there is none, as in a gRPC call that has failed
     */
    Message reply();

    /**
     * One message of a call.
     *
     * @param value the {@code byte[]} of a gRPC message or an HTTP body, the object of a mailbox, or the summary of a decoder
     */
    record Message(Object value) {
        /** Returns the bytes, for example for a protobuf parser. For any other value, it returns the {@link #text} in UTF-8. */
        public byte[] bytes() {
            return value instanceof byte[] bytes ? bytes.clone() : text().getBytes(StandardCharsets.UTF_8);
        }

        /** Returns the bytes as UTF-8, which keeps the strings of a protobuf message. For any other value, it calls {@code toString}. */
        public String text() {
            return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.UTF_8) : value.toString();
        }
    }
}
