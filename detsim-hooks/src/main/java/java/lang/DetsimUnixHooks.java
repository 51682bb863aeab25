package java.lang;

import java.io.FileDescriptor;

/** The system calls of Unix domain sockets. */
public final class DetsimUnixHooks {
    private DetsimUnixHooks() {
    }

    /** {@code UnixDomainSockets.socket0()}. */
    public static int unixSocket() throws Throwable {
        return DetsimMode.inWorld() ? DetsimSocketHooks.calls().unix().socket()
                : (int) DetsimRealSockets.UNIX_SOCKET.invokeExact();
    }

    /** {@code UnixDomainSockets.bind0(FileDescriptor, byte[])}. */
    public static void bindUnix(FileDescriptor fd, byte[] path) throws Throwable {
        if (DetsimSocketHooks.isSocket(fd)) {
            DetsimSocketHooks.calls().unix().bind(DetsimFileHooks.number(fd), path);
        } else {
            DetsimRealResources.useSocket(fd);
            DetsimRealSockets.BIND_UNIX.invokeExact(fd, path);
        }
    }

    /** {@code UnixDomainSockets.connect0(FileDescriptor, byte[])}. */
    public static int connectUnix(FileDescriptor fd, byte[] path) throws Throwable {
        if (!DetsimSocketHooks.isSocket(fd)) {
            DetsimRealResources.useSocket(fd);
            return (int) DetsimRealSockets.CONNECT_UNIX.invokeExact(fd, path);
        }
        DetsimSocketHooks.calls().unix().connect(DetsimFileHooks.number(fd), path);
        return 1;
    }

    /** {@code UnixDomainSockets.accept0(FileDescriptor, FileDescriptor, Object[])}: the client's path goes to the array. */
    public static int acceptUnix(FileDescriptor fd, FileDescriptor accepted, Object[] client) throws Throwable {
        if (!DetsimSocketHooks.isSocket(fd)) {
            DetsimRealResources.accepting(fd, accepted);
            return (int) DetsimRealSockets.ACCEPT_UNIX.invokeExact(fd, accepted, client);
        }
        int number = DetsimSocketHooks.calls().unix().accept(DetsimFileHooks.number(fd));
        if (number < 0) {
            return number;
        }
        DetsimFileHooks.assign(accepted, number);
        client[0] = new byte[0];
        return 1;
    }

    /** {@code UnixDomainSockets.localAddress0(FileDescriptor)}. */
    public static byte[] unixAddress(FileDescriptor fd) throws Throwable {
        return DetsimSocketHooks.isSocket(fd) ? DetsimSocketHooks.calls().unix().path(DetsimFileHooks.number(fd))
                : (byte[]) DetsimRealSockets.UNIX_ADDRESS.invokeExact(fd);
    }
}
