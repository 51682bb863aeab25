package java.lang;

import java.lang.invoke.MethodHandle;
import jdk.internal.misc.Unsafe;

/** The hooks of what Linux alone has: the natives of {@code epoll(7)} and {@code eventfd(2)}. */
public final class DetsimLinuxHooks {
    private static final long LARGE_BUFFER_BYTES = 256 << 10;

    private DetsimLinuxHooks() {
    }

    /** The real ones; looked for when the first selector outside of worlds is made. */
    private static final class Real {
        static final MethodHandle EVENT_FD = DetsimMembers.method("sun.nio.ch.EventFD", "eventfd0", "()I");
        static final MethodHandle SIGNAL = DetsimMembers.method("sun.nio.ch.EventFD", "set0", "(I)I");
        static final MethodHandle EPOLL = DetsimMembers.method("sun.nio.ch.EPoll", "create", "()I");
        static final MethodHandle CONTROL = DetsimMembers.method("sun.nio.ch.EPoll", "ctl", "(IIII)I");
        static final MethodHandle WAIT = DetsimMembers.method("sun.nio.ch.EPoll", "wait", "(IJII)I");
        static final MethodHandle CLOSE =
                DetsimMembers.method("sun.nio.ch.UnixFileDispatcherImpl", "closeIntFD", "(I)V");
    }

    /** The array that {@code epoll_wait} fills: an event has 12 bytes on x86-64, and 16 on other processors. */
    private static final class Events extends DetsimReadyEvents {
        private static final Unsafe U = Unsafe.getUnsafe();
        private static final String EPOLL = "sun.nio.ch.EPoll";
        private static final int SIZE = DetsimMembers.constant(EPOLL, "SIZEOF_EPOLLEVENT");
        private static final int EVENTS = DetsimMembers.constant(EPOLL, "OFFSETOF_EVENTS");
        private static final int DESCRIPTOR = DetsimMembers.constant(EPOLL, "OFFSETOF_FD");
        private long next;

        Events(long array) {
            next = array;
        }

        @Override
        public void add(int fd, int events) {
            U.putInt(next + EVENTS, events);
            U.putInt(next + DESCRIPTOR, fd);
            next += SIZE;
        }
    }

    private static DetsimSocketCalls calls() {
        return DetsimSocketHooks.calls();
    }

    /** {@code EventFD.eventfd0()}. */
    public static int counter() throws Throwable {
        return DetsimMode.inWorld() ? calls().counter() : (int) Real.EVENT_FD.invokeExact();
    }

    /** {@code EventFD.set0(int)}. */
    public static int signal(int fd) throws Throwable {
        if (!DetsimSocketHooks.isNumber(fd)) {
            return (int) Real.SIGNAL.invokeExact(fd);
        }
        calls().signal(fd);
        return 0;
    }

    /** {@code EPoll.create()}. */
    public static int epoll() throws Throwable {
        return DetsimMode.inWorld() ? calls().epoll() : (int) Real.EPOLL.invokeExact();
    }

    /** {@code EPoll.ctl(int, int, int, int)}. */
    public static int control(int epoll, int operation, int fd, int events) throws Throwable {
        if (DetsimSocketHooks.isNumber(epoll) && !DetsimSocketHooks.isNumber(fd) && DetsimMode.inWorld()) {
            throw DetsimWorld.current().refuse("a real channel in a simulated selector");
        }
        return DetsimSocketHooks.isNumber(epoll) ? calls().watch(epoll, operation, fd, events)
                : (int) Real.CONTROL.invokeExact(epoll, operation, fd, events);
    }

    /** {@code EPoll.wait(int, long, int, int)}. */
    public static int select(int epoll, long events, int most, int millis) throws Throwable {
        return DetsimSocketHooks.isNumber(epoll) ? calls().select(epoll, new Events(events), most, millis)
                : (int) Real.WAIT.invokeExact(epoll, events, most, millis);
    }

    /** {@code UnixFileDispatcherImpl.closeIntFD(int)}. */
    public static void closeNumber(int fd) throws Throwable {
        if (DetsimSocketHooks.isNumber(fd)) {
            calls().close(fd);
        } else {
            Real.CLOSE.invokeExact(fd);
        }
    }

    /** {@code Unsafe.setMemory} for a new direct buffer. Some builds of the JDK clear it in pieces, with a method of {@code Bits}. */
    public static void clearBuffer(Unsafe unsafe, long address, long bytes, byte value) {
        if (bytes >= LARGE_BUFFER_BYTES && value == 0 && DetsimMode.inWorld()) {
            DetsimPages.discard(address, bytes);
        } else {
            unsafe.setMemory(address, bytes, value);
        }
    }
}
