package dev.detsim.net.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A Unix domain socket of the kind that carries a stream. A connection is a pipe in each direction: it takes no time, and each end
 * sees at once what the other does.
 */
final class UnixSocket implements StreamSocket {
    /** Takes what Linux 6.18 does: 217 kB ({@code net.core.wmem_default}). */
    private static final int PAGES = 53;
    private final OpenSockets sockets;
    private final Owner process;
    private final TcpOptions options = TcpOptions.ofDatagrams();
    private final Deque<UnixSocket> backlog = new ArrayDeque<>();
    private final Deque<UnixSocket> waiting = new ArrayDeque<>();
    private Watcher watcher = Watcher.NONE;
    private byte[] path = {};
    private int places = -1;
    private @Nullable UnixSocket peer;
    private @Nullable OpenFile in;
    private @Nullable OpenFile out;
    private boolean reset;
    private boolean inputClosed;

    UnixSocket(OpenSockets sockets, Owner process) {
        this.sockets = sockets;
        this.process = process;
        sockets.opened(process, this);
    }

    byte[] path() {
        return path.clone();
    }

    void bind(byte[] newPath) {
        path = newPath.clone();
    }

    @Override
    public void listen(int newBacklog) {
        places = newBacklog + 1;
    }

    boolean isListening() {
        return places >= 0;
    }

    boolean isFull() {
        return backlog.size() >= places;
    }

    /** Tells a socket that wants to connect when there may be a place. */
    void awaitRoom(UnixSocket client) {
        waiting.add(client);
    }

    /** A client comes into the backlog, and is connected. */
    void connect(UnixSocket client) {
        UnixSocket server = new UnixSocket(sockets, process);
        server.path = path;
        int pages = sockets.isShortOfMemory() ? Pipe.PAGES : PAGES;
        Pipe up = new Pipe(pages);
        Pipe down = new Pipe(pages);
        client.join(server, down, up);
        server.join(client, up, down);
        backlog.add(server);
        watcher.ready(READ);
    }

    private void join(UnixSocket other, Pipe from, Pipe to) {
        peer = other;
        in = from.source();
        out = to.sink();
        watch(watcher);
    }

    /** The connection that has waited longest, or null. */
    @Nullable
    UnixSocket accept() throws ErrnoException {
        if (!isListening()) {
            throw new ErrnoException(Errno.EINVAL);
        }
        sockets.ensureRoom();
        UnixSocket next = backlog.poll();
        wakeWaiting();
        return next;
    }

    private void wakeWaiting() {
        while (!waiting.isEmpty()) {
            waiting.remove().watcher.ready(WRITE);
        }
    }

    @Override
    public TcpOptions options() {
        return options;
    }

    @Override
    public void setOption(SocketOption<?> option, Object value) throws SocketException {
        options.set(option, value);
    }

    @Override
    public int tryRead(byte[] to, int offset, int length) throws ErrnoException {
        int n = in == null || inputClosed ? -1 : in.tryRead(to, offset, length);
        if (n < 0 && reset) {
            reset = false;
            throw new ErrnoException(Errno.ECONNRESET);
        }
        return n;
    }

    @Override
    public int tryWrite(byte[] from, int offset, int length) throws ErrnoException {
        if (out == null) {
            throw new ErrnoException(Errno.EPIPE);
        }
        return out.tryWrite(from, offset, length);
    }

    @Override
    public int available() {
        return in == null ? 0 : in.available();
    }

    @Override
    public void shutdownInput() {
        inputClosed = true;
        end(in);
        watcher.ready(READ);
    }

    @Override
    public void shutdownOutput() {
        end(out);
    }

    private static void end(@Nullable OpenFile half) {
        if (half != null) {
            half.close();
        }
    }

    @Override
    public int ready(long now, int interest) {
        if (isListening()) {
            return backlog.isEmpty() ? 0 : interest & READ;
        }
        int input = in == null ? HANG_UP : in.ready(now, READ);
        int output = out == null ? HANG_UP : out.ready(now, WRITE);
        int ready = (input == 0 && !inputClosed ? 0 : READ) | (output == 0 ? 0 : WRITE);
        return interest & ready | input & output & HANG_UP;
    }

    @Override
    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
        if (in != null && out != null) {
            in.watch(newWatcher);
            out.watch(newWatcher);
        }
    }

    @Override
    public String describe(long now) {
        String name = "unix " + new String(path, StandardCharsets.UTF_8);
        return isListening() ? name + " listening, " + backlog.size() + " connections not yet accepted"
                : name + ", " + available() + " bytes unread";
    }

    @Override
    public void close() {
        processEnded(sockets.now());
        sockets.closed(process, this);
    }

    private void abort() {
        if (peer != null) {
            peer.reset = true;
        }
        close();
    }

    /** As with TCP, bytes that were not read reset the peer. A connection that was not accepted is reset with the listener. */
    @Override
    public void processEnded(long now) {
        places = -1;
        if (peer != null && available() > 0) {
            peer.reset = true;
        }
        end(in);
        end(out);
        backlog.forEach(UnixSocket::abort);
        backlog.clear();
        wakeWaiting();
    }
}
