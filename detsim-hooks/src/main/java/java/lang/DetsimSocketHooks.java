package java.lang;

import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolFamily;
import java.net.SocketOption;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import jdk.internal.misc.Unsafe;
import sun.nio.ch.SelChImpl;

/**
 * The system calls of {@code sun.nio.ch}. Channels, selectors and pipes are the JDK's own, in a world as outside; only what they ask
 * of the kernel goes to the world.
 */
public final class DetsimSocketHooks {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private DetsimSocketHooks() {
    }

    // ---- guards

    /** Whether {@code fd} is a simulated socket or one end of a simulated pipe, whoever asks. */
    public static boolean isSocket(FileDescriptor fd) {
        return isNumber(DetsimFileHooks.number(fd));
    }

    /** Whether a channel is simulated. One that was opened inside an escape is real, in a world too. */
    public static boolean isChannel(Object channel) {
        return isNumber(number(channel));
    }

    static boolean isNumber(int fd) {
        return fd >= DetsimSocketCalls.FIRST_DESCRIPTOR && fd < DetsimFiles.FIRST_DESCRIPTOR;
    }

    /** The calls of the calling thread's world. */
    public static DetsimSocketCalls calls() {
        DetsimWorld world = DetsimWorld.current();
        if (world == null) {
            throw new IllegalStateException("A simulated channel was used by thread ["
                    + Thread.currentThread().getName() + "], which runs outside any simulation. A channel works only"
                    + " in the simulation that opened it. Pass the data to that thread, not the channel.");
        }
        return world.network().sockets();
    }

    // ---- sockets

    /** {@code Net.socket(ProtocolFamily, boolean)}. */
    public static FileDescriptor socket(ProtocolFamily family, boolean stream) throws IOException {
        boolean both = family != StandardProtocolFamily.INET;
        return descriptor(stream ? calls().socket(false, both) : calls().datagramSocket(both));
    }

    /** {@code Net.serverSocket(ProtocolFamily)}. */
    public static FileDescriptor serverSocket(ProtocolFamily family) throws IOException {
        return descriptor(calls().socket(true, family != StandardProtocolFamily.INET));
    }

    private static FileDescriptor descriptor(int number) {
        FileDescriptor fd = new FileDescriptor();
        DetsimFileHooks.assign(fd, number);
        return fd;
    }

    /** {@code Net.bind(ProtocolFamily, FileDescriptor, InetAddress, int)}. */
    public static void bind(ProtocolFamily family, FileDescriptor fd, InetAddress address, int port)
            throws IOException {
        calls().bind(DetsimFileHooks.number(fd), address, port);
    }

    /** {@code Net.listen(FileDescriptor, int)}. */
    public static void listen(FileDescriptor fd, int backlog) throws Throwable {
        if (isSocket(fd)) {
            calls().listen(DetsimFileHooks.number(fd), backlog);
        } else {
            DetsimRealSockets.LISTEN.invokeExact(fd, backlog);
        }
    }

    /** {@code Net.accept(FileDescriptor, FileDescriptor, InetSocketAddress[])}. */
    public static int accept(FileDescriptor fd, FileDescriptor accepted, InetSocketAddress[] peer) throws Throwable {
        if (!isSocket(fd)) {
            DetsimRealResources.accepting(fd, accepted);
            return (int) DetsimRealSockets.ACCEPT.invokeExact(fd, accepted, peer);
        }
        int number = calls().accept(DetsimFileHooks.number(fd), peer);
        if (number < 0) {
            return number;
        }
        DetsimFileHooks.assign(accepted, number);
        return 1;
    }

    /** {@code Net.connect(ProtocolFamily, FileDescriptor, InetAddress, int)}. */
    public static int connect(ProtocolFamily family, FileDescriptor fd, InetAddress address, int port)
            throws IOException {
        return calls().connect(DetsimFileHooks.number(fd), address, port);
    }

    /** {@code Net.pollConnectNow(FileDescriptor)}. */
    public static boolean isConnected(FileDescriptor fd) throws IOException {
        return calls().isConnected(DetsimFileHooks.number(fd));
    }

    /** {@code Net.shutdown(FileDescriptor, int)}. */
    public static void shutdown(FileDescriptor fd, int how) throws Throwable {
        if (isSocket(fd)) {
            calls().shutdown(DetsimFileHooks.number(fd), how);
        } else {
            DetsimRealResources.useSocket(fd);
            DetsimRealSockets.SHUTDOWN.invokeExact(fd, how);
        }
    }

    /** {@code Net.localAddress(FileDescriptor)}. */
    public static InetSocketAddress localAddress(FileDescriptor fd) throws IOException {
        return calls().localAddress(DetsimFileHooks.number(fd));
    }

    /** {@code Net.remoteAddress(FileDescriptor)}. */
    public static InetSocketAddress remoteAddress(FileDescriptor fd) throws IOException {
        return calls().remoteAddress(DetsimFileHooks.number(fd));
    }

    /** {@code Net.getSocketOption(FileDescriptor, ProtocolFamily, SocketOption)}. */
    public static Object getOption(FileDescriptor fd, ProtocolFamily family, SocketOption<?> option)
            throws IOException {
        return calls().getOption(DetsimFileHooks.number(fd), option);
    }

    /** {@code Net.setSocketOption(FileDescriptor, ProtocolFamily, SocketOption, Object)}. */
    public static void setOption(FileDescriptor fd, ProtocolFamily family, SocketOption<?> option, Object value)
            throws IOException {
        calls().setOption(DetsimFileHooks.number(fd), option, value);
    }

    // ---- bytes

    /** {@code IOUtil.read(FileDescriptor, ByteBuffer, long, boolean, boolean, int, NativeDispatcher)}. */
    public static int read(FileDescriptor fd, ByteBuffer to, long position, boolean direct, boolean async,
            int alignment, Object dispatcher) throws IOException {
        return (int) calls().read(DetsimFileHooks.number(fd), new ByteBuffer[] {to}, 0, 1);
    }

    /** {@code IOUtil.read(FileDescriptor, ByteBuffer[], int, int, boolean, boolean, int, NativeDispatcher)}. */
    public static long scatter(FileDescriptor fd, ByteBuffer[] to, int offset, int length, boolean direct,
            boolean async, int alignment, Object dispatcher) throws IOException {
        return calls().read(DetsimFileHooks.number(fd), to, offset, length);
    }

    /** {@code IOUtil.write(FileDescriptor, ByteBuffer, long, boolean, boolean, int, NativeDispatcher)}. */
    public static int write(FileDescriptor fd, ByteBuffer from, long position, boolean direct, boolean async,
            int alignment, Object dispatcher) throws IOException {
        return (int) calls().write(DetsimFileHooks.number(fd), new ByteBuffer[] {from}, 0, 1);
    }

    /** {@code IOUtil.write(FileDescriptor, ByteBuffer[], int, int, boolean, boolean, int, NativeDispatcher)}. */
    public static long gather(FileDescriptor fd, ByteBuffer[] from, int offset, int length, boolean direct,
            boolean async, int alignment, Object dispatcher) throws IOException {
        return calls().write(DetsimFileHooks.number(fd), from, offset, length);
    }

    /** {@code SocketChannelImpl.tryRead(byte[], int, int)}: what the stream of a channel's socket reads with. */
    public static int tryRead(Object channel, byte[] to, int offset, int length) throws IOException {
        return (int) calls().read(number(channel), new ByteBuffer[] {ByteBuffer.wrap(to, offset, length)}, 0, 1);
    }

    /** {@code SocketChannelImpl.tryWrite(byte[], int, int)}. */
    public static int tryWrite(Object channel, byte[] from, int offset, int length) throws IOException {
        return (int) calls().write(number(channel), new ByteBuffer[] {ByteBuffer.wrap(from, offset, length)}, 0, 1);
    }

    private static int number(Object channel) {
        return ((SelChImpl) channel).getFDVal();
    }

    /** {@code Net.available(FileDescriptor)}. */
    public static int available(FileDescriptor fd) throws Throwable {
        DetsimRealResources.useSocket(fd);
        return isSocket(fd) ? calls().available(DetsimFileHooks.number(fd))
                : (int) DetsimRealSockets.AVAILABLE.invokeExact(fd);
    }

    /** {@code Net.sendOOB(FileDescriptor, byte)}. */
    public static int sendUrgent(FileDescriptor fd, byte data) throws Throwable {
        DetsimRealResources.useSocket(fd);
        return isSocket(fd) ? calls().sendUrgent(DetsimFileHooks.number(fd), data)
                : (int) DetsimRealSockets.SEND_URGENT.invokeExact(fd, data);
    }

    // ---- datagrams

    /** {@code DatagramChannelImpl.receive0(FileDescriptor, long, int, long, boolean)}. */
    public static int receive(FileDescriptor fd, long to, int length, long sender, boolean connected)
            throws Throwable {
        if (!isSocket(fd)) {
            DetsimRealResources.useSocket(fd);
            return (int) DetsimRealSockets.RECEIVE.invokeExact(fd, to, length, sender, connected);
        }
        InetSocketAddress[] from = new InetSocketAddress[1];
        byte[] bytes = calls().receive(DetsimFileHooks.number(fd), from);
        if (bytes == null) {
            return DetsimSocketCalls.UNAVAILABLE;
        }
        int n = Math.min(length, bytes.length);
        UNSAFE.copyMemory(bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, null, to, n);
        DetsimSocketAddress.write(sender, from[0]);
        return n;
    }

    /** {@code DatagramChannelImpl.send0(FileDescriptor, long, int, long, int)}. */
    public static int send(FileDescriptor fd, long from, int length, long target, int targetLength) throws Throwable {
        if (!isSocket(fd)) {
            DetsimRealResources.useSocket(fd);
            return (int) DetsimRealSockets.SEND.invokeExact(fd, from, length, target, targetLength);
        }
        calls().send(DetsimFileHooks.number(fd), bytes(from, length), DetsimSocketAddress.address(target),
                DetsimSocketAddress.port(target));
        return length;
    }

    private static byte[] bytes(long address, int length) {
        byte[] bytes = new byte[length];
        UNSAFE.copyMemory(null, address, bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET, length);
        return bytes;
    }

    /** {@code DatagramChannelImpl.disconnect0(FileDescriptor, boolean)}. */
    public static void disconnect(FileDescriptor fd, boolean dualStack) throws Throwable {
        if (isSocket(fd)) {
            calls().disconnect(DetsimFileHooks.number(fd));
        } else {
            DetsimRealSockets.DISCONNECT.invokeExact(fd, dualStack);
        }
    }

    // ---- waiting and closing

    /** The numbers that this machine's {@code poll(2)} has. */
    private static final class Events {
        private static final String OWNER = "sun.nio.ch.Net";
        static final int IN = DetsimMembers.constant(OWNER, "POLLIN");
        static final int OUT = DetsimMembers.constant(OWNER, "POLLOUT") | DetsimMembers.constant(OWNER, "POLLCONN");
    }

    /** What is waited for, as worlds know it: by the numbers of Linux. */
    public static int known(int events) {
        return ((events & Events.IN) != 0 ? 1 : 0) | ((events & Events.OUT) != 0 ? 4 : 0);
    }

    /** {@code IOUtil.configureBlocking(FileDescriptor, boolean)}. */
    public static void configureBlocking(FileDescriptor fd, boolean blocking) throws Throwable {
        if (isSocket(fd)) {
            calls().configureBlocking(DetsimFileHooks.number(fd), blocking);
        } else {
            DetsimRealSockets.CONFIGURE_BLOCKING.invokeExact(fd, blocking);
        }
    }

    /** {@code Net.poll(FileDescriptor, int, long)}: how a platform thread waits. */
    public static int poll(FileDescriptor fd, int events, long millis) throws Throwable {
        if (!isSocket(fd)) {
            return (int) DetsimRealSockets.POLL.invokeExact(fd, events, millis);
        }
        calls().poll(DetsimFileHooks.number(fd), known(events), TimeUnit.MILLISECONDS.toNanos(millis));
        return events;
    }

    /** {@code Poller.poll(int, int, long, BooleanSupplier)}: how a virtual thread waits. */
    public static void park(int fd, int event, long nanos, BooleanSupplier open) throws Throwable {
        if (isNumber(fd)) {
            calls().poll(fd, known(event), nanos);
        } else {
            DetsimRealSockets.PARK.invokeExact(fd, event, nanos, open);
        }
    }

    /** {@code Poller.pollSelector(int, long)}: how a virtual thread waits for a selector. */
    public static void parkSelector(int fd, long nanos) throws Throwable {
        if (isNumber(fd)) {
            calls().poll(fd, 1, nanos);
        } else {
            DetsimRealSockets.PARK_SELECTOR.invokeExact(fd, nanos);
        }
    }

    /** {@code UnixDispatcher.close(FileDescriptor)}. */
    public static void close(Object dispatcher, FileDescriptor fd) throws IOException {
        calls().close(DetsimFileHooks.number(fd));
    }

    // ---- pipes and selectors

    /** {@code IOUtil.makePipe(boolean)}. */
    public static long pipe(boolean blocking) throws Throwable {
        return DetsimMode.inWorld() ? calls().pipe() : (long) DetsimRealSockets.PIPE.invokeExact(blocking);
    }

    /** {@code IOUtil.drain(int)}. */
    public static boolean drain(int fd) throws Throwable {
        if (!isNumber(fd)) {
            return (boolean) DetsimRealSockets.DRAIN.invokeExact(fd);
        }
        calls().drain(fd);
        return true;
    }

    /** {@code IOUtil.write1(int, byte)}. */
    public static int writeByte(int fd, byte value) throws Throwable {
        return isNumber(fd) ? (int) calls().write(fd, new ByteBuffer[] {ByteBuffer.wrap(new byte[] {value})}, 0, 1)
                : (int) DetsimRealSockets.WRITE_BYTE.invokeExact(fd, value);
    }

    /** {@code IOUtil.drain1(int)}: takes one byte. */
    public static int drainByte(int fd) throws Throwable {
        return isNumber(fd) ? (int) calls().read(fd, new ByteBuffer[] {ByteBuffer.allocate(1)}, 0, 1)
                : (int) DetsimRealSockets.DRAIN_BYTE.invokeExact(fd);
    }

    /** {@code SelectorProvider.inheritedChannel()}: a node inherits nothing. */
    public static Channel inheritedChannel(Object provider) {
        return null;
    }

    /** {@code Net.isIPv6Available()}: whatever the machine has, nodes can use both unless they turn IPv6 off. */
    public static boolean isDualStack() {
        return !DetsimNetHooks.isIPv4Only();
    }
}
