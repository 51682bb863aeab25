package dev.detsim.net.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A point in the bytes of one write or frame at which a decoder has learned something about a call.
 *
 * @param offset the number of bytes before that point
 * @param value  the message that ends there; null if the mark has none
 */
public record Mark(Type type, int offset, CallState call, boolean isReply, @Nullable Object value) {
    /** What a decoder has learned. */
    public enum Type {
        /** A message has begun, whose content is still to come. */
        BEGIN,
        /** The sender waits for an answer to the bytes so far, although its message is incomplete. */
        INTERIM,
        /** A message is complete, or a call ends without any reply. */
        END
    }
}
