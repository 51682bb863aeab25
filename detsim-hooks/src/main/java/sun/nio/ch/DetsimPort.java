package sun.nio.ch;

import dev.detsim.hooks.Nullable;
import java.io.Closeable;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.Channel;
import java.nio.channels.IllegalChannelGroupException;
import java.nio.channels.ShutdownChannelGroupException;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The group of asynchronous channels where the JDK's own asks something else than {@code epoll}. It makes the calls of {@code EPollPort}
 * and takes the locks of {@code Port}, which it has on Linux.
 */
public final class DetsimPort extends AsynchronousChannelGroupImpl {
    static final int READ = 1;
    static final int WRITE = 4;
    /** An error, or the end of the connection. */
    static final int BROKEN = 8 | 16;
    private static final String OF_PROCESS = "sun/nio/ch/LinuxAsynchronousChannelProvider.defaultPort";
    private static final int ADD = 1;
    private static final int CHANGE = 3;
    private static final int ONCE = 1 << 30;
    private static final int ENOENT = 2;
    private static final int MOST = 512;
    private final DetsimSocketCalls kernel = DetsimSocketHooks.calls();
    private final ReadWriteLock channelsLock = new ReentrantReadWriteLock();
    private final Map<Integer, PollableChannel> channels = new HashMap<>();
    private final int epoll;
    /** To wake up who waits: one end is read, the other written. */
    private final long pipe;
    private final AtomicInteger wakeups = new AtomicInteger();
    private final ArrayBlockingQueue<Event> queue = new ArrayBlockingQueue<>(MOST);
    private final Event poll = new Event(null, 0);
    private final Event task = new Event(null, 0);
    private boolean isClosed;

    private DetsimPort(AsynchronousChannelProvider provider, ThreadPool pool) throws IOException {
        super(provider, pool);
        epoll = kernel.epoll();
        pipe = kernel.pipe();
        kernel.watch(epoll, ADD, wakeupEnd(), READ);
        queue.offer(poll);
    }

    /** A channel of the group. */
    interface PollableChannel extends Closeable {
        void onEvent(int events, boolean mayInvokeDirect);
    }

    /** What a thread of the group is to do next: to call a channel, unless it is one of the two that each group has. */
    private static final class Event {
        private final @Nullable PollableChannel channel;
        private final int events;

        Event(@Nullable PollableChannel channel, int events) {
            this.channel = channel;
            this.events = events;
        }
    }

    // ---- making

    /** A new group, whose threads have started. */
    public static DetsimPort start(AsynchronousChannelProvider provider, ThreadPool pool) throws IOException {
        DetsimPort port = new DetsimPort(provider, pool);
        port.startThreads(port::run);
        return port;
    }

    /** The same with so many threads of its own. */
    public static DetsimPort fixed(AsynchronousChannelProvider provider, int threads, ThreadFactory factory)
            throws IOException {
        return start(provider, ThreadPool.create(threads, factory));
    }

    /** The group that a caller means; null stands for that of the process. */
    public static DetsimPort of(AsynchronousChannelProvider provider, AsynchronousChannelGroup group)
            throws IOException {
        if (group == null) {
            return ofProcess(provider);
        }
        if (group instanceof DetsimPort port) {
            return port;
        }
        throw new IllegalChannelGroupException();
    }

    private static DetsimPort ofProcess(AsynchronousChannelProvider provider) throws IOException {
        DetsimMode.enterStep();
        try {
            DetsimPort known = (DetsimPort) DetsimJdkStaticHooks.none(null, OF_PROCESS);
            if (known == null) {
                known = start(provider, ThreadPool.getDefault());
                DetsimJdkStaticHooks.write(known, null, OF_PROCESS);
            }
            return known;
        } finally {
            DetsimMode.exitStep();
        }
    }

    private int wakeupEnd() {
        return (int) (pipe >>> 32);
    }

    // ---- channels

    void register(int fd, PollableChannel channel) {
        channelsLock.writeLock().lock();
        try {
            if (isShutdown()) {
                throw new ShutdownChannelGroupException();
            }
            channels.put(fd, channel);
        } finally {
            channelsLock.writeLock().unlock();
        }
    }

    void unregister(int fd) {
        boolean isLast;
        channelsLock.writeLock().lock();
        try {
            channels.remove(fd);
            isLast = channels.isEmpty();
        } finally {
            channelsLock.writeLock().unlock();
        }
        if (isLast && isShutdown()) {
            try {
                shutdownNow();
            } catch (IOException e) {
                // Nobody could do anything about it.
            }
        }
    }

    /** Waits once for events of a channel. */
    void startPoll(int fd, int events) {
        if (kernel.watch(epoll, CHANGE, fd, events | ONCE) == ENOENT) {
            kernel.watch(epoll, ADD, fd, events | ONCE);
        }
    }

    @Override
    boolean isEmpty() {
        channelsLock.writeLock().lock();
        try {
            return channels.isEmpty();
        } finally {
            channelsLock.writeLock().unlock();
        }
    }

    @Override
    Object attachForeignChannel(Channel channel, FileDescriptor fd) {
        int number = IOUtil.fdVal(fd);
        register(number, new PollableChannel() {
            @Override
            public void onEvent(int events, boolean mayInvokeDirect) {
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        });
        return number;
    }

    @Override
    void detachForeignChannel(Object key) {
        unregister((Integer) key);
    }

    @Override
    void closeAllChannels() {
        List<PollableChannel> open;
        do {
            channelsLock.writeLock().lock();
            try {
                open = List.copyOf(channels.values());
            } finally {
                channelsLock.writeLock().unlock();
            }
            for (PollableChannel channel : open) {
                try {
                    channel.close();
                } catch (IOException e) {
                    // The others are to be closed as well.
                }
            }
        } while (!open.isEmpty());
    }

    // ---- threads

    private void wakeUp() {
        if (wakeups.incrementAndGet() == 1) {
            try {
                kernel.write((int) pipe, new ByteBuffer[] {ByteBuffer.allocate(1)}, 0, 1);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    @Override
    void executeOnHandlerTask(Runnable command) {
        synchronized (this) {
            if (isClosed) {
                throw new RejectedExecutionException();
            }
            offerTask(command);
            wakeUp();
        }
    }

    @Override
    void shutdownHandlerTasks() {
        int threads = threadCount();
        if (threads == 0) {
            close();
        }
        for (int i = 0; i < threads; i++) {
            wakeUp();
        }
    }

    private void close() {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
        }
        for (int fd : new int[] {epoll, wakeupEnd(), (int) pipe}) {
            try {
                kernel.close(fd);
            } catch (IOException e) {
                // The others are to be closed as well.
            }
        }
    }

    /** What each thread does until the group ends. */
    private void run() {
        Invoker.GroupAndInvokeCount invokes = Invoker.getGroupAndInvokeCount();
        boolean isReplaced = false;
        try {
            while (true) {
                if (invokes != null) {
                    invokes.resetInvokeCount();
                }
                isReplaced = false;
                Event event = next();
                if (event == task) {
                    Runnable command = pollTask();
                    if (command == null) {
                        return;
                    }
                    isReplaced = true;
                    command.run();
                } else if (event != null) {
                    isReplaced = true;
                    Objects.requireNonNull(event.channel).onEvent(event.events, invokes != null);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            if (threadExit(this::run, isReplaced) == 0 && isShutdown()) {
                close();
            }
        }
    }

    /** Null if the thread was interrupted. */
    private @Nullable Event next() throws IOException {
        try {
            Event event = queue.take();
            return event == poll ? poll() : event;
        } catch (InterruptedException e) {
            return null;
        }
    }

    private Event poll() throws IOException {
        try {
            Event last = null;
            while (last == null) {
                Deque<int[]> ready = new ArrayDeque<>();
                kernel.select(epoll, new DetsimReadyEvents() {
                    @Override
                    public void add(int fd, int events) {
                        ready.push(new int[] {fd, events});
                    }
                }, MOST, -1);
                last = take(ready);
            }
            return last;
        } finally {
            queue.offer(poll);
        }
    }

    /** Leaves all events but the last one to other threads. */
    private @Nullable Event take(Deque<int[]> ready) throws IOException {
        channelsLock.readLock().lock();
        try {
            Event last = null;
            while (!ready.isEmpty()) {
                int[] each = ready.pop();
                last = each[0] == wakeupEnd() ? wokenUp() : event(channels.get(each[0]), each[1]);
                if (last != null && !ready.isEmpty()) {
                    queue.offer(last);
                }
            }
            return last;
        } finally {
            channelsLock.readLock().unlock();
        }
    }

    private static @Nullable Event event(@Nullable PollableChannel channel, int events) {
        return channel == null ? null : new Event(channel, events);
    }

    private Event wokenUp() throws IOException {
        if (wakeups.decrementAndGet() == 0) {
            kernel.read(wakeupEnd(), new ByteBuffer[] {ByteBuffer.allocate(1)}, 0, 1);
        }
        return task;
    }
}
