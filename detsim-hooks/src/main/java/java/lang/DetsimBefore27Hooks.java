package java.lang;

import java.io.FileDescriptor;

/** The hooks of what JDK 25 and 26 have, and later versions have otherwise. */
public final class DetsimBefore27Hooks {
    private DetsimBefore27Hooks() {
    }

    /** {@code Thread.asyncGetStackTrace} of a facade. */
    public static StackTraceElement[] asyncGetStackTrace(Thread facade) {
        return DetsimThreads.vehicle(facade).asyncGetStackTrace();
    }

    /** {@code Poller.stopPoll(int, int)}. */
    public static void unpark(int fd, int event) throws Throwable {
        if (DetsimSocketHooks.isNumber(fd)) {
            DetsimSocketHooks.calls().wake(fd);
        } else {
            DetsimBefore27Sockets.UNPARK.invokeExact(fd, event);
        }
    }

    /** {@code NativeDispatcher.preClose(FileDescriptor, long, long)}: another thread still uses it. */
    public static void preClose(Object dispatcher, FileDescriptor fd, long reader, long writer) {
        DetsimSocketHooks.calls().wake(DetsimFileHooks.number(fd));
    }

    /** {@code StackTraceElement.of} in a {@code Throwable}. */
    public static StackTraceElement[] frames(Object backtrace, int depth) {
        return DetsimKnownTraces.of(backtrace, depth);
    }
}
