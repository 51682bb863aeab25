package dev.detsim.net.protocol;

import dev.detsim.core.trace.ByteText;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the start lines in one direction of an HTTP/1.1 connection, by skipping the headers and the body of each message. */
final class HttpReader {
    /** Maximum number of characters kept of a line. A longer line loses its middle, so that a request line keeps its version. */
    private static final int MAX_LINE = 1024;
    private static final int KEPT_AT_END = 16;
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(\\d{1,18})(?:[ \\t]*,[ \\t]*\\1)*");
    private static final Pattern CHUNK_SIZE = Pattern.compile("0*(\\p{XDigit}{1,15})[ \\t]*(?:;.*)?", Pattern.DOTALL);
    private static final long UNDECLARED = -1;
    private static final long ENDLESS = Long.MAX_VALUE;

    private final BiFunction<String, Consumer<String>, Body> startLines;
    private final StringBuilder line = new StringBuilder();
    private State state = State.START_LINE;
    private Body body = Body.NONE;
    private long contentLength = UNDECLARED;
    private String transferEncoding = "";
    /** Number of body bytes before the next line. */
    private long toSkip;
    private boolean hasExpectation;
    private boolean isBeforeBody;
    private @Nullable Consumer<String> bodies;
    private Consumer<String> headers = _ -> {};
    private @Nullable Consumer<ByteBuffer> contents;
    private @Nullable Runnable onEnd;
    private boolean isInMessage;

    /** What a start line says about the body of its message. */
    enum Body {
        /** There is no body, whatever the headers declare. */
        NONE,
        /** There is a body only if the headers declare one. */
        IF_DECLARED,
        /** The body ends with the connection, unless the headers declare its length. */
        UNTIL_CLOSE,
        /** The line is not a start line, or another protocol follows it. */
        NOT_HTTP
    }

    /** The line that comes next. */
    private enum State {
        START_LINE, HEADER, CHUNK_SIZE, CHUNK_END, TRAILER, STOPPED
    }

    /** Creates a reader that passes each start line, and the consumer of summaries, to {@code startLines}. */
    HttpReader(BiFunction<String, Consumer<String>, Body> startLines) {
        this.startLines = startLines;
    }

    /** Consumes the bytes, and returns whether the stream is still HTTP. */
    boolean read(ByteBuffer bytes, Consumer<String> summaries) {
        while (bytes.hasRemaining() && state != State.STOPPED) {
            if (toSkip > 0) {
                int skipped = (int) Math.min(toSkip, bytes.remaining());
                showBody(bytes, skipped);
                bytes.position(bytes.position() + skipped);
                toSkip -= skipped;
            } else {
                read((char) Byte.toUnsignedInt(bytes.get()), summaries);
            }
            if (onEnd != null && isInMessage && state == State.START_LINE && toSkip == 0) {
                isInMessage = false;
                onEnd.run();
            }
        }
        return state != State.STOPPED;
    }

    void onBody(Consumer<String> consumer) {
        bodies = consumer;
    }

    /** Sets the consumers of all header lines and of all bytes of bodies. From now on, no line is shortened. */
    void onContent(Consumer<String> ofHeaders, Consumer<ByteBuffer> ofBodies) {
        headers = ofHeaders;
        contents = ofBodies;
    }

    /** Sets the consumer of all bytes of bodies, and the action after the last byte of each message. */
    void onMessages(Consumer<ByteBuffer> ofBodies, Runnable atEnd) {
        contents = ofBodies;
        onEnd = atEnd;
    }

    /** Returns whether it reads a body that only the end of the connection ends. */
    boolean isInEndlessBody() {
        return toSkip > ENDLESS / 2;
    }

    private void showBody(ByteBuffer bytes, int length) {
        if (contents != null) {
            contents.accept(bytes.slice(bytes.position(), length));
        }
        if (isBeforeBody && bodies != null) {
            byte[] first = new byte[Math.min(length, ByteText.SHOWN + ByteText.CONTEXT)];
            bytes.get(bytes.position(), first);
            ByteText.quoted(first, 0, first.length).ifPresent(bodies);
        }
        isBeforeBody = false;
    }

    /** Returns whether no message is incomplete, or the stream is not HTTP. */
    boolean isAtEnd() {
        return state == State.STOPPED || (state == State.START_LINE && toSkip == 0 && line.isEmpty());
    }

    /** Returns whether the headers of a message with {@code Expect} have ended. */
    boolean expectsContinue() {
        return hasExpectation && state != State.HEADER;
    }

    private void read(char next, Consumer<String> summaries) {
        if (next == '\n') {
            int end = line.length() - (!line.isEmpty() && line.charAt(line.length() - 1) == '\r' ? 1 : 0);
            state = after(line.substring(0, end), summaries);
            line.setLength(0);
        } else if (state == State.START_LINE && next < ' ' && next != '\r' && next != '\t') {
            state = State.STOPPED; // TLS and other binary protocols may never send a line break
        } else {
            if (line.length() == MAX_LINE && contents == null) {
                line.deleteCharAt(MAX_LINE - KEPT_AT_END);
            }
            line.append(next);
        }
    }

    private State after(String text, Consumer<String> summaries) {
        return switch (state) {
            case START_LINE -> text.isEmpty() ? State.START_LINE : afterStartLine(startLines.apply(text, summaries));
            case HEADER -> text.isEmpty() ? afterHeaders() : afterHeader(text.toLowerCase(Locale.ROOT));
            case CHUNK_SIZE -> afterChunkSize(text);
            case CHUNK_END -> text.isEmpty() ? State.CHUNK_SIZE : State.STOPPED;
            case TRAILER -> text.isEmpty() ? State.START_LINE : State.TRAILER;
            case STOPPED -> State.STOPPED;
        };
    }

    private State afterStartLine(Body expected) {
        body = expected;
        isBeforeBody = true;
        isInMessage = true;
        contentLength = UNDECLARED;
        transferEncoding = "";
        return expected == Body.NOT_HTTP ? State.STOPPED : State.HEADER;
    }

    private State afterHeader(String header) {
        headers.accept(header);
        String value = header.substring(header.indexOf(':') + 1).strip();
        hasExpectation |= header.startsWith("expect:");
        if (header.startsWith("transfer-encoding:")) {
            transferEncoding = value.substring(value.lastIndexOf(',') + 1).strip();
        } else if (header.startsWith("content-length:")) {
            Matcher length = CONTENT_LENGTH.matcher(value);
            if (!length.matches()) {
                return State.STOPPED;
            }
            contentLength = Long.parseLong(length.group(1));
        }
        return State.HEADER;
    }

    private State afterHeaders() {
        if (body == Body.NONE) {
            return State.START_LINE;
        }
        if (transferEncoding.equals("chunked")) {
            return State.CHUNK_SIZE;
        }
        boolean endless = !transferEncoding.isEmpty() || (contentLength == UNDECLARED && body == Body.UNTIL_CLOSE);
        toSkip = endless ? ENDLESS : Math.max(0, contentLength);
        return State.START_LINE;
    }

    private State afterChunkSize(String text) {
        Matcher size = CHUNK_SIZE.matcher(text);
        if (!size.matches()) {
            return State.STOPPED;
        }
        toSkip = Long.parseLong(size.group(1), 16);
        return toSkip == 0 ? State.TRAILER : State.CHUNK_END;
    }
}
