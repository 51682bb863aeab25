package dev.detsim.net.jdk;

import dev.detsim.core.driver.FileTable;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.tcp.Endpoint;
import dev.detsim.net.model.udp.Datagram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import sun.net.ConnectionResetException;

/**
 * The system calls under the JDK's channels, selectors and pipes. Each with an effect is a scheduling point before it. Errors are the
 * exceptions that the JDK's natives make of them.
 */
public final class SocketCalls implements DetsimSocketCalls {
    private static final InetAddress ANY = InetAddress.ofLiteral("::");
    private final OpenSockets sockets;
    private final Descriptors descriptors;
    private final UnixCalls unix;
    private final Buffers buffers = new Buffers();

    /** Without any open descriptor. */
    public SocketCalls(OpenSockets sockets) {
        this.sockets = sockets;
        descriptors = new Descriptors(sockets);
        unix = new UnixCalls(sockets, descriptors);
    }

    @Override
    public DetsimUnixCalls unix() {
        return unix;
    }

    private Descriptor open(OpenFile file) {
        return descriptors.open(file);
    }

    private int open(OpenFile file, boolean both) {
        Descriptor opened = open(file);
        opened.wildcard(both ? ANY : Addresses.ANY);
        return opened.number();
    }

    private Descriptor at(int fd) {
        return descriptors.at(fd);
    }

    private InetSocket inet(int fd) {
        return (InetSocket) at(fd).file();
    }

    private StreamSocket stream(int fd) {
        return (StreamSocket) at(fd).file();
    }

    private TcpSocket tcp(int fd) {
        return (TcpSocket) at(fd).file();
    }

    @Override
    public void configureBlocking(int fd, boolean blocking) {
        at(fd).configureBlocking(blocking);
    }

    @Override
    public void wake(int fd) {
        at(fd).stop();
    }

    @Override
    public void close(int fd) {
        descriptors.close(fd);
    }

    @Override
    public void poll(int fd, int events, long nanos) {
        Descriptor polled = at(fd);
        if (!polled.isClosing() && polled.file().ready(sockets.now(), events) == 0) {
            polled.await(events, nanos <= 0 ? Waiters.NEVER : sockets.timers().end(nanos));
        }
    }

    // ---- sockets

    @Override
    public int socket(boolean server, boolean both) throws IOException {
        NetworkErrors.ensureRoom(sockets);
        return open(new TcpSocket(sockets, new TcpOptions(server)), both);
    }

    @Override
    public void bind(int fd, InetAddress address, int port) throws IOException {
        sockets.point();
        try {
            inet(fd).bind(address, port);
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
    }

    @Override
    public void listen(int fd, int backlog) throws IOException {
        sockets.point();
        try {
            stream(fd).listen(backlog);
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
    }

    @Override
    public int accept(int fd, InetSocketAddress[] peer) throws IOException {
        sockets.point(SystemCall.ACCEPT);
        try {
            TcpSocket accepted = tcp(fd).tryAccept();
            if (accepted == null) {
                return UNAVAILABLE;
            }
            peer[0] = Addresses.bare(accepted.remoteAddress());
            return open(accepted).number();
        } catch (ErrnoException e) {
            throw NetworkErrors.ofAccept(e);
        }
    }

    @Override
    public int connect(int fd, InetAddress address, int port) throws IOException {
        if (descriptors.isTcp(fd)) {
            sockets.pointBeforeConnect(address);
        } else {
            sockets.point();
        }
        try {
            inet(fd).connect(address, port);
            return at(fd).file() instanceof UdpSocket ? 1 : UNAVAILABLE;
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
    }

    @Override
    public boolean isConnected(int fd) throws IOException {
        Endpoint endpoint = Objects.requireNonNull(tcp(fd).endpoint());
        Errno error = endpoint.isConnecting() || endpoint.hasConnected() ? null : endpoint.takeError();
        if (error != null) {
            throw at(fd).isBlocking() ? NetworkErrors.of(error) : NetworkErrors.ofPoll(error);
        }
        return endpoint.hasConnected();
    }

    @Override
    public void shutdown(int fd, int how) {
        sockets.point();
        if (how != 1) {
            stream(fd).shutdownInput();
        }
        if (how != 0) {
            stream(fd).shutdownOutput();
        }
    }

    @Override
    public InetSocketAddress localAddress(int fd) {
        InetSocketAddress local = inet(fd).localAddress();
        return Addresses.bare(local.getAddress().isAnyLocalAddress()
                ? new InetSocketAddress(at(fd).wildcard(), local.getPort()) : local);
    }

    @Override
    public InetSocketAddress remoteAddress(int fd) {
        return Addresses.bare(inet(fd).remoteAddress());
    }

    @Override
    public Object getOption(int fd, SocketOption<?> option) {
        return ((AnySocket) at(fd).file()).options().get(option);
    }

    @Override
    public void setOption(int fd, SocketOption<?> option, Object value) throws SocketException {
        ((AnySocket) at(fd).file()).setOption(option, value);
    }

    // ---- bytes

    @Override
    public long read(int fd, ByteBuffer[] to, int offset, int length) throws IOException {
        sockets.point(descriptors.isTcp(fd) ? SystemCall.RECEIVE : SystemCall.OTHER_NETWORK);
        try {
            OpenFile from = at(fd).file();
            return sockets.moved(from, buffers.read(from, to, offset, length));
        } catch (ErrnoException e) {
            throw e.errno() == Errno.ECONNRESET || e.errno() == Errno.EPIPE
                    ? new ConnectionResetException("Connection reset")
                    : ofBytes(e.errno());
        }
    }

    /** In blocking mode a write that had begun returns what it wrote, if the descriptor is closed or the peer is gone. */
    @Override
    public long write(int fd, ByteBuffer[] from, int offset, int length) throws IOException {
        sockets.point(descriptors.isTcp(fd) ? SystemCall.AUXILIARY : SystemCall.SEND_MESSAGE);
        Descriptor to = at(fd);
        try {
            long written = buffers.write(to.file(), from, offset, length);
            while (to.isBlocking() && Buffers.remaining(from, offset, length) > 0) {
                to.await(Pollable.WRITE, Waiters.NEVER);
                if (written > 0 && to.isHungUp(sockets.now())) {
                    return written;
                }
                written += to.isBlocking() ? buffers.write(to.file(), from, offset, length) : 0;
            }
            sockets.moved(to.file(), written);
            return written == 0 && Buffers.remaining(from, offset, length) > 0 ? UNAVAILABLE : written;
        } catch (ErrnoException e) {
            throw ofBytes(e.errno());
        }
    }

    /** Only datagrams are refused when they are on their way. */
    private static IOException ofBytes(Errno errno) {
        return errno == Errno.ECONNREFUSED ? new PortUnreachableException() : new IOException(errno.text());
    }

    @Override
    public int sendUrgent(int fd, byte data) throws IOException {
        Endpoint endpoint = ((TcpSocket) at(fd).file()).endpoint();
        return endpoint != null && endpoint.dropsUrgentData() ? 1
                : (int) write(fd, new ByteBuffer[] {ByteBuffer.wrap(new byte[] {data})}, 0, 1);
    }

    @Override
    public int available(int fd) {
        DetsimSchedulingHooks.mayWait(this);
        return at(fd).file().available();
    }

    // ---- datagrams

    @Override
    public int datagramSocket(boolean both) throws IOException {
        NetworkErrors.ensureRoom(sockets);
        return open(new UdpSocket(sockets, both), both);
    }

    @Override
    public void disconnect(int fd) {
        ((UdpSocket) at(fd).file()).disconnect();
    }

    @Override
    public void send(int fd, byte[] bytes, InetAddress address, int port) throws IOException {
        sockets.point(SystemCall.SEND_MESSAGE);
        try {
            ((UdpSocket) at(fd).file()).send(address, port, bytes);
        } catch (ErrnoException e) {
            throw e.errno() == Errno.ECONNREFUSED ? new PortUnreachableException() : NetworkErrors.of(e);
        }
    }

    @Override
    public byte @Nullable [] receive(int fd, InetSocketAddress[] sender) throws IOException {
        sockets.point();
        try {
            Datagram next = ((UdpSocket) at(fd).file()).receive();
            if (next == null) {
                return null;
            }
            sender[0] = next.from();
            return next.bytes();
        } catch (ErrnoException e) {
            throw ofBytes(e.errno());
        }
    }

    @Override
    public void multicastInterface(int fd, int index) {
        ((UdpSocket) at(fd).file()).multicastInterface(index);
    }

    @Override
    public int multicastInterface(int fd) {
        return ((UdpSocket) at(fd).file()).multicastInterface();
    }

    @Override
    public void join(int fd, boolean join, InetAddress group, int index, @Nullable InetAddress source) {
        ((UdpSocket) at(fd).file()).groups().join(join, group, index, source);
    }

    @Override
    public void block(int fd, boolean block, InetAddress group, int index, InetAddress source) {
        ((UdpSocket) at(fd).file()).groups().block(block, group, index, source);
    }

    // ---- pipes and selectors

    /** Sockets count themselves. */
    private int openCounted(OpenFile file, IntFunction<String> target) throws IOException {
        return descriptors.openCounted(sockets.process(), file, target).number();
    }

    @Override
    public long pipe() throws IOException {
        Pipe pipe = new Pipe(Pipe.PAGES);
        return (long) openCounted(pipe.source(), FileTable.PIPE) << 32 | openCounted(pipe.sink(), FileTable.PIPE);
    }

    @Override
    public int counter() throws IOException {
        return openCounted(new Counter(), _ -> "anon_inode:[eventfd]");
    }

    @Override
    public void signal(int fd) {
        sockets.point(SystemCall.AUXILIARY);
        ((Counter) at(fd).file()).signal();
    }

    @Override
    public void drain(int fd) {
        ((Counter) at(fd).file()).drain();
    }

    @Override
    public int epoll() throws IOException {
        return openCounted(new Epoll(sockets), _ -> "anon_inode:[eventpoll]");
    }

    @Override
    public int watch(int epoll, int operation, int fd, int events) {
        return ((Epoll) at(epoll).file()).watch(operation, at(fd), events);
    }

    @Override
    public int select(int epoll, DetsimReadyEvents into, int most, int millis) {
        sockets.point(SystemCall.AUXILIARY);
        Descriptor selector = at(epoll);
        Epoll asked = (Epoll) selector.file();
        long deadline =
                millis < 0 ? Waiters.NEVER : millis == 0 ? sockets.now() : sockets.timers().end(millis * 1_000_000L);
        for (;;) {
            int n = asked.collect(most, into);
            if (n > 0 || deadline <= sockets.now()) {
                return n;
            }
            selector.await(Pollable.READ, deadline);
        }
    }
}
