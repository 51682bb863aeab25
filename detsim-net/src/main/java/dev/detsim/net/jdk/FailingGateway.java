package dev.detsim.net.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.trace.Kind;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.tcp.Endpoint;
import dev.detsim.net.protocol.HttpRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Answers one HTTP request with an error and closes the connection, as a gateway in front of the server would. For 504, the request reaches the
 * server, and the error replaces its response. For other errors, the server gets nothing.
 */
final class FailingGateway implements Gateway {
    /** The nanoseconds that a rejection takes. */
    private static final long LATENCY = 1_000_000;

    private final DriverContext context;
    private final Endpoint end;
    private final Runnable onReadable;
    private final boolean forwards;
    private final HttpRequest request = new HttpRequest();
    private final ErrorReply error;
    private ByteBuffer reply = ByteBuffer.allocate(0);
    private boolean isRejecting;
    private boolean isAnswered;
    /** Whether the client has read a response before the end of its request. That response then stands. */
    private boolean isTooLate;

    FailingGateway(DriverContext context, Endpoint end, ErrorReply error, Runnable onReadable) {
        this.context = context;
        this.end = end;
        this.onReadable = onReadable;
        forwards = !error.isRejection();
        this.error = error;
        context.event(Kind.FAULT, () -> "the HTTP call to port " + end.remote().getPort() + " gets " + error.text()
                + (forwards ? " after it has taken effect" : ", and does not reach the server"));
    }

    /** The error has a body, so that a client that neither reads nor closes it leaks the connection. */
    private ByteBuffer reply(boolean isHead) {
        String body = error.text() + " (injected by detsim)";
        return ByteBuffer.wrap(("HTTP/1.1 " + error.text()
                + (error == ErrorReply.TOO_MANY_REQUESTS ? "\r\nRetry-After: 1" : "")
                + "\r\nContent-Type: text/plain\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n"
                + (isHead ? "" : body)).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public int write(byte[] from, int offset, int length) throws ErrnoException {
        if (reply.capacity() == 0) {
            reply = reply(HttpRequest.isHead(from, offset, length));
        }
        int taken = forwards && !isAnswered ? end.write(context.now(), from, offset, length) : length;
        request.add(from, offset, taken);
        if (!forwards && !isRejecting && (request.isComplete() || request.expectsContinue())) {
            isRejecting = true;
            var _ = context.after(LATENCY, () -> {
                isAnswered = true;
                onReadable.run();
            });
        }
        return taken;
    }

    /** Returns whether the client can read the error, or the end after it. */
    private boolean isAnswered() {
        isAnswered |= forwards && !isTooLate && request.isComplete() && end.available() > 0;
        return isAnswered;
    }

    @Override
    public int ready(int ofEndpoint, int interest) {
        return ofEndpoint | (isAnswered() ? interest & Pollable.READ : 0);
    }

    @Override
    public int available() {
        return isAnswered() ? reply.remaining() : end.available();
    }

    @Override
    public int read(byte[] to, int offset, int length) throws ErrnoException {
        if (!isAnswered()) {
            int count = end.read(context.now(), to, offset, length);
            isTooLate |= count > 0 && !request.expectsContinue();
            return count;
        }
        if (end.available() > 0) {
            end.read(context.now(), new byte[end.available()], 0, end.available()); // Unread bytes would turn the close into a reset.
        }
        if (!reply.hasRemaining()) {
            return -1;
        }
        int count = Math.min(length, reply.remaining());
        reply.get(to, offset, count);
        return count;
    }
}
