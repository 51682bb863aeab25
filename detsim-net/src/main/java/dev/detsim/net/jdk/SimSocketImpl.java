package dev.detsim.net.jdk;

import dev.detsim.net.model.tcp.Endpoint;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.net.SocketOptions;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sun.net.PlatformSocketImpl;

/**
 * The implementation of {@code Socket} and {@code ServerSocket} in a world, in place of {@code
 * sun.nio.ch.NioSocketImpl}. It has the same states, checks, exceptions and messages. Every call with an effect is a
 * scheduling point first. It needs no locks: threads switch only where they wait or pass such a point. That is why it is
 * not the JDK's own over {@link SocketCalls}, as channels are: a round trip over those takes a quarter more processor time.
 */
public final class SimSocketImpl extends SocketImpl implements PlatformSocketImpl {
    private final boolean server;
    private final OpenSockets sockets;
    private final BlockingSocket socket;
    private int timeout;

    /** An implementation that was not created yet. */
    public SimSocketImpl(OpenSockets sockets, boolean server) {
        this.server = server;
        this.sockets = sockets;
        socket = new BlockingSocket(sockets);
    }

    @Override
    protected void create(boolean stream) throws IOException {
        if (!stream) {
            throw new IOException("Datagram socket creation not supported");
        }
        socket.create(server);
        fd = descriptorOf(socket.open());
    }

    private FileDescriptor descriptorOf(TcpSocket opened) {
        var descriptor = new FileDescriptor();
        sockets.context.calls().names(descriptor, opened);
        return descriptor;
    }

    @Override
    protected void connect(String host, int port) throws IOException {
        connect(new InetSocketAddress(host, port), 0);
    }

    @Override
    protected void connect(InetAddress host, int port) throws IOException {
        connect(new InetSocketAddress(host, port), 0);
    }

    @Override
    protected void connect(SocketAddress remote, int millis) throws IOException {
        if (!(remote instanceof InetSocketAddress target)) {
            throw new IOException("Unsupported address type");
        }
        if (target.isUnresolved()) {
            throw new UnknownHostException(target.getHostName());
        }
        try {
            connectTo(target, millis);
        } catch (SocketTimeoutException e) {
            close();
            throw e;
        } catch (InterruptedIOException e) {
            close();
            throw new SocketException("Closed by interrupt");
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void connectTo(InetSocketAddress target, int millis) throws IOException {
        InetAddress host = target.getAddress();
        checkFamily(host);
        address = host.isAnyLocalAddress() ? InetAddress.getLocalHost() : host;
        port = target.getPort();
        socket.connect(address, port, millis);
        localport = socket.open().localAddress().getPort();
    }

    private static void checkFamily(InetAddress address) throws SocketException {
        if (address instanceof Inet6Address && DetsimNetHooks.isIPv4Only()) {
            throw new SocketException("IPv6 protocol family unavailable");
        }
    }

    @Override
    protected void bind(InetAddress host, int localPort) throws IOException {
        checkFamily(host);
        socket.bind(host, localPort);
        address = host;
        localport = socket.open().localAddress().getPort();
    }

    @Override
    protected void listen(int backlog) throws IOException {
        socket.listen(backlog < 1 ? 50 : backlog);
    }

    @Override
    protected void accept(SocketImpl si) throws IOException {
        SimSocketImpl accepted = (SimSocketImpl) si;
        accepted.socket.state().ensureNew();
        accepted.join(socket.accept(timeout));
    }

    private void join(TcpSocket accepted) {
        socket.join(accepted);
        fd = descriptorOf(accepted);
        localport = accepted.localAddress().getPort();
        InetSocketAddress remote = accepted.remoteAddress();
        address = Addresses.bare(remote.getAddress());
        port = remote.getPort();
    }

    @Override
    protected InputStream getInputStream() {
        return new SimInputStream(this);
    }

    @Override
    protected OutputStream getOutputStream() {
        return new SimOutputStream(this);
    }

    int read(byte[] b, int off, int len) throws IOException {
        return socket.streamOrPast().read(b, off, len, timeout);
    }

    void write(byte[] b, int off, int len) throws IOException {
        socket.streamOrPast().write(b, off, len);
    }

    @Override
    protected int available() throws IOException {
        return socket.stream().available();
    }

    @Override
    protected void close() throws IOException {
        socket.close();
    }

    @Override
    protected void shutdownInput() throws IOException {
        socket.stream().shutdownInput();
    }

    @Override
    protected void shutdownOutput() throws IOException {
        socket.stream().shutdownOutput();
    }

    @Override
    protected boolean supportsUrgentData() {
        return true;
    }

    @Override
    protected void sendUrgentData(int data) throws IOException {
        Endpoint endpoint = socket.open().endpoint();
        if (endpoint != null && endpoint.dropsUrgentData()) {
            return;
        }
        try {
            write(new byte[] {(byte) data}, 0, 1);
        } catch (SocketException e) {
            throw new IOException(e.getMessage()); // Of this type as the JDK throws what the kernel says of urgent data.
        }
    }

    @Override
    protected Set<SocketOption<?>> supportedOptions() {
        return server ? TcpOptions.SERVER : TcpOptions.CLIENT;
    }

    @Override
    protected <T> void setOption(SocketOption<T> option, T value) throws IOException {
        ensureSupported(option);
        if (!option.type().isInstance(value)) {
            throw new IllegalArgumentException("Invalid value '" + value + "'");
        }
        socket.setOption(option, value);
    }

    @Override
    protected <T> T getOption(SocketOption<T> option) throws IOException {
        ensureSupported(option);
        return socket.open().options().get(option);
    }

    @Override
    public void setOption(int id, Object value) throws SocketException {
        socket.state().ensureOpen();
        switch (id) {
            case SocketOptions.SO_TIMEOUT -> timeout = nonNegative(OptionIds.number(value, "SO_TIMEOUT"));
            case SocketOptions.SO_OOBINLINE -> socket.urgentInline(OptionIds.flag(value, "SO_OOBINLINE"));
            default -> setById(id, value);
        }
    }

    private void setById(int id, Object value) throws SocketException {
        try {
            socket.setOption(OptionIds.option(id), OptionIds.checked(id, value));
        } catch (IllegalArgumentException e) {
            throw new SocketException(e.getMessage());
        }
    }

    @Override
    public @Nullable Object getOption(int id) throws SocketException {
        TcpOptions options = socket.open().options();
        return switch (id) {
            case SocketOptions.SO_TIMEOUT -> timeout;
            case SocketOptions.SO_OOBINLINE -> options.urgentInline();
            case SocketOptions.SO_BINDADDR -> Addresses.bare(socket.open().localAddress().getAddress());
            case SocketOptions.SO_LINGER -> options.linger() < 0 ? (Object) false : options.linger();
            default -> options.get(OptionIds.option(id));
        };
    }

    private static int nonNegative(int millis) throws SocketException {
        if (millis < 0) {
            throw new SocketException("timeout < 0");
        }
        return millis;
    }

    private void ensureSupported(SocketOption<?> option) {
        if (!supportedOptions().contains(option)) {
            throw new UnsupportedOperationException("'" + option + "' not supported");
        }
    }
}
