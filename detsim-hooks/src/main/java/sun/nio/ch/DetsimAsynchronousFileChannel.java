package sun.nio.ch;

import dev.detsim.hooks.Nullable;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * What {@code SimpleAsynchronousFileChannelImpl} is on Linux and macOS: the threads of an executor read and write. It takes the same locks
 * in the same order.
 */
public final class DetsimAsynchronousFileChannel extends AsynchronousFileChannelImpl {
    private static final String PROCESS_EXECUTOR =
            "sun/nio/ch/SimpleAsynchronousFileChannelImpl$DefaultExecutorHolder.defaultExecutor";
    private final FileDispatcher dispatcher = new FileDispatcherImpl();
    private final NativeThreadSet threads = new NativeThreadSet(2);

    private DetsimAsynchronousFileChannel(FileDescriptor fd, boolean reads, boolean writes, ExecutorService executor) {
        super(fd, reads, writes, executor);
    }

    /** A channel over an open file; null stands for the executor that each process has. */
    public static AsynchronousFileChannel open(FileDescriptor fd, boolean reads, boolean writes,
            ExecutorService executor) {
        return new DetsimAsynchronousFileChannel(fd, reads, writes, executor != null ? executor
                : (ExecutorService) DetsimJdkStaticHooks.special(null, PROCESS_EXECUTOR));
    }

    // ---- at once

    /** A call of the system. */
    private interface Call {
        long run() throws IOException;
    }

    private long run(Call call) throws IOException {
        int thread = threads.add();
        try {
            long result = -1;
            try {
                begin();
                result = call.run();
                return result;
            } finally {
                end(result >= 0);
            }
        } finally {
            threads.remove(thread);
        }
    }

    @Override
    public long size() throws IOException {
        return run(() -> dispatcher.size(fdObj));
    }

    @Override
    public AsynchronousFileChannel truncate(long size) throws IOException {
        if (size < 0) {
            throw new IllegalArgumentException("Negative size");
        }
        if (!writing) {
            throw new NonWritableChannelException();
        }
        run(() -> size < dispatcher.size(fdObj) ? dispatcher.truncate(fdObj, size) : 0);
        return this;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        run(() -> dispatcher.force(fdObj, metadata));
    }

    @Override
    public void close() throws IOException {
        synchronized (fdObj) {
            if (closed) {
                return;
            }
            closed = true;
        }
        invalidateAllLocks();
        threads.signalAndWait();
        closeLock.writeLock().lock();
        try {
            // All who read or write are done.
        } finally {
            closeLock.writeLock().unlock();
        }
        dispatcher.close(fdObj);
    }

    // ---- later

    /**
     * What a thread of the executor does, and whom it tells: a handler or, if there is none, a future.
     *
     * @param call       the call
     * @param attachment what the handler gets, too
     * @param handler    null if there is a future
     * @param future     null if there is a handler
     */
    private record Task<V, A>(Work<V> call, @Nullable A attachment, @Nullable CompletionHandler<V, ? super A> handler,
            @Nullable PendingFuture<V, A> future) {
        void tell(@Nullable V result, @Nullable Throwable failure) {
            if (handler == null) {
                Objects.requireNonNull(future).setResult(result, failure);
            } else {
                Invoker.invokeUnchecked(handler, attachment, result, failure);
            }
        }
    }

    /** A call with a result. */
    private interface Work<V> {
        @Nullable
        V run() throws IOException;
    }

    private <V, A> @Nullable Future<V> execute(Work<V> call, @Nullable A attachment,
            @Nullable CompletionHandler<V, ? super A> handler) {
        Task<V, A> task =
                new Task<>(call, attachment, handler, handler == null ? new PendingFuture<V, A>(this) : null);
        executor.execute(() -> run(task));
        return task.future;
    }

    private <V, A> void run(Task<V, A> task) {
        V result = null;
        IOException failure = null;
        int thread = threads.add();
        try {
            begin();
            result = task.call.run();
        } catch (IOException e) {
            failure = isOpen() ? e : new AsynchronousCloseException();
        } finally {
            end();
            threads.remove(thread);
        }
        task.tell(result, failure);
    }

    /** What a call comes to that need not be made. */
    private <V, A> @Nullable Future<V> complete(@Nullable V result, @Nullable A attachment,
            @Nullable CompletionHandler<V, ? super A> handler) {
        Throwable failure = isOpen() ? null : new ClosedChannelException();
        if (handler == null) {
            return CompletedFuture.withResult(result, failure);
        }
        Invoker.invokeIndirectly(handler, attachment, result, failure, executor);
        return null;
    }

    @Override
    <A> @Nullable Future<Integer> implRead(ByteBuffer to, long position, A attachment,
            CompletionHandler<Integer, ? super A> handler) {
        checkPosition(position);
        if (!reading) {
            throw new NonReadableChannelException();
        }
        if (to.isReadOnly()) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        return !isOpen() || !to.hasRemaining() ? complete(0, attachment, handler)
                : execute(() -> IOUtil.read(fdObj, to, position, dispatcher), attachment, handler);
    }

    @Override
    <A> @Nullable Future<Integer> implWrite(ByteBuffer from, long position, A attachment,
            CompletionHandler<Integer, ? super A> handler) {
        checkPosition(position);
        if (!writing) {
            throw new NonWritableChannelException();
        }
        return !isOpen() || !from.hasRemaining() ? complete(0, attachment, handler)
                : execute(() -> IOUtil.write(fdObj, from, position, dispatcher), attachment, handler);
    }

    private static void checkPosition(long position) {
        if (position < 0) {
            throw new IllegalArgumentException("Negative position");
        }
    }

    // ---- locks

    private FileLockImpl newLock(long position, long size, boolean shared) {
        if (shared && !reading) {
            throw new NonReadableChannelException();
        }
        if (!shared && !writing) {
            throw new NonWritableChannelException();
        }
        return addToFileLockTable(position, size != 0 ? size : Long.MAX_VALUE - Math.max(0, position), shared);
    }

    /** Null if it did not get the lock, which is then forgotten. */
    private @Nullable FileLock take(FileLockImpl lock, boolean blocking) throws IOException {
        boolean taken = false;
        try {
            taken = dispatcher.lock(fdObj, blocking, lock.position(), lock.size(),
                    lock.isShared()) == FileDispatcher.LOCKED;
            return taken ? lock : null;
        } finally {
            if (!taken) {
                removeFromFileLockTable(lock);
            }
        }
    }

    @Override
    <A> @Nullable Future<FileLock> implLock(long position, long size, boolean shared, A attachment,
            CompletionHandler<FileLock, ? super A> handler) {
        FileLockImpl lock = newLock(position, size, shared);
        return lock == null ? complete(null, attachment, handler)
                : execute(() -> take(lock, true), attachment, handler);
    }

    @Override
    public @Nullable FileLock tryLock(long position, long size, boolean shared) throws IOException {
        FileLockImpl lock = newLock(position, size, shared);
        if (lock == null) {
            throw new ClosedChannelException();
        }
        int thread = threads.add();
        try {
            begin();
            return take(lock, false);
        } finally {
            end();
            threads.remove(thread);
        }
    }

    @Override
    protected void implRelease(FileLockImpl lock) throws IOException {
        dispatcher.release(fdObj, lock.position(), lock.size());
    }
}
