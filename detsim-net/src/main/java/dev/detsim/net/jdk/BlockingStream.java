package dev.detsim.net.jdk;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import java.io.IOException;
import java.net.SocketException;
import java.util.Objects;

/** Blocking input and output of a connected {@link BlockingSocket}, as in {@code NioSocketImpl}. */
final class BlockingStream {
    private static final Reason ANOTHER = new Reason("another thread that writes to the same socket", false);
    private final OpenSockets sockets;
    private final BlockingSocket owner;
    private final TcpSocket socket;
    private final Waiters input;
    private final Waiters output;
    private final Turn writing;
    private boolean inputClosed;
    private boolean ended;
    private boolean reset;

    BlockingStream(OpenSockets sockets, BlockingSocket owner, TcpSocket socket, Waiters input, Waiters output) {
        this.sockets = sockets;
        this.owner = owner;
        this.socket = socket;
        this.input = input;
        this.output = output;
        writing = new Turn(sockets.newWaiters(() -> ANOTHER));
    }

    /** Waits for data, at most {@code millis} milliseconds if that is not 0; -1 at the end. */
    int read(byte[] b, int off, int len, int millis) throws IOException {
        Objects.checkFromIndexSize(off, len, b.length);
        if (len == 0) {
            return 0;
        }
        sockets.point(SystemCall.RECEIVE);
        long deadline = input.deadline(millis);
        for (;;) {
            int n = tryRead(b, off, len);
            if (n != 0) {
                ended |= n < 0;
                return (int) sockets.moved(socket, n);
            }
            input.await(deadline, "Read timed out");
        }
    }

    /** As in the JDK, a stream that has ended stays at its end even when closed, and a reset stays one. */
    private int tryRead(byte[] b, int off, int len) throws IOException {
        if (ended) {
            sockets.context.calls().meetsEnd(socket);
            return -1;
        }
        owner.state().ensureConnected();
        if (reset) {
            throw new SocketException("Connection reset");
        }
        return inputClosed ? -1 : receive(b, off, len);
    }

    private int receive(byte[] b, int off, int len) throws SocketException {
        try {
            return socket.tryRead(b, off, len);
        } catch (ErrnoException e) {
            reset = e.errno() == Errno.ECONNRESET;
            throw reset ? new SocketException("Connection reset") : NetworkErrors.ofStream(e);
        }
    }

    /** Waits until all is in the send buffer. */
    void write(byte[] b, int off, int len) throws IOException {
        Objects.checkFromIndexSize(off, len, b.length);
        if (len > 0) {
            sockets.point(SystemCall.AUXILIARY);
            writing.take();
            try {
                writeAll(b, off, len);
            } finally {
                writing.give();
            }
        }
    }

    private void writeAll(byte[] b, int off, int len) throws IOException {
        int end = off + len;
        for (int at = off; at < end;) {
            owner.state().ensureConnected();
            int n = send(b, at, end - at);
            at += n;
            if (n == 0) {
                output.await(Waiters.NEVER, "");
            }
        }
    }

    private int send(byte[] b, int off, int len) throws SocketException {
        try {
            return (int) sockets.moved(socket, socket.tryWrite(b, off, len));
        } catch (ErrnoException e) {
            throw NetworkErrors.ofStream(e);
        }
    }

    int available() {
        return inputClosed ? 0 : socket.available();
    }

    void shutdownInput() throws IOException {
        sockets.point();
        owner.state().ensureConnected();
        inputClosed = true;
        input.wake();
    }

    void shutdownOutput() throws IOException {
        sockets.point();
        owner.state().ensureConnected();
        socket.shutdownOutput();
        output.wake();
    }
}
