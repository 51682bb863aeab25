package dev.detsim.net.protocol;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds the end of one HTTP/1.1 request as it is written. */
public final class HttpRequest {
    private static final String VERSION = " HTTP/1.";

    private final HttpReader reader = new HttpReader((_, _) -> HttpReader.Body.IF_DECLARED);

    /** Returns whether these bytes begin with a request line. */
    public static boolean begins(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int at = offset;
        while (at < end && bytes[at] >= 'A' && bytes[at] <= 'Z') {
            at++;
        }
        if (at == offset || !has(bytes, at, end, " ")) {
            return false;
        }
        do {
            at++;
        } while (at < end && Byte.toUnsignedInt(bytes[at]) > ' ');
        return has(bytes, at, end, VERSION);
    }

    /** Returns whether these bytes begin a request whose response has no body. */
    public static boolean isHead(byte[] bytes, int offset, int length) {
        return has(bytes, offset, offset + length, "HEAD ");
    }

    /** Returns whether these bytes begin with the status line of a response after which the connection is still HTTP/1.1. */
    public static boolean isResponse(byte[] bytes, int offset, int length) {
        return has(bytes, offset, offset + length, "HTTP/1.") && !has(bytes, offset, offset + length, "HTTP/1.1 101");
    }

    /** Returns whether these bytes begin with the interim response that asks for the body of a request. */
    public static boolean isContinue(byte[] bytes, int offset, int length) {
        return has(bytes, offset, offset + length, "HTTP/1.1 100");
    }

    /** Returns a copy of the array in which a request's offer to switch to HTTP/2 is void; empty if it has no such header. */
    public static Optional<byte[]> withoutUpgrade(byte[] bytes, int offset, int length) {
        int end = offset + length;
        for (int at = offset; at < end && !has(bytes, at, end, "\r\n\r\n"); at++) {
            if (has(bytes, at, end, "\nUpgrade: h2c\r") || has(bytes, at, end, "\nupgrade: h2c\r")) {
                byte[] copy = bytes.clone();
                copy[at + 1] = 'X';
                return Optional.of(copy);
            }
        }
        return Optional.empty();
    }

    private static boolean has(byte[] bytes, int at, int end, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (at + i >= end || bytes[at + i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Adds the next bytes of the request. */
    public void add(byte[] bytes, int offset, int length) {
        DetsimMode.enterReal();
        try {
            reader.read(ByteBuffer.wrap(bytes, offset, length), _ -> {
                // The start line is not needed.
            });
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether the whole request has been added, or it has turned out to be malformed. */
    public boolean isComplete() {
        return reader.isAtEnd();
    }

    /** Returns whether the client waits for a response before it sends the body. */
    public boolean expectsContinue() {
        return reader.expectsContinue();
    }
}
