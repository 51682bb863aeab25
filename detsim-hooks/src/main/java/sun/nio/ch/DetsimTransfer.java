package sun.nio.ch;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.InterruptedByTimeoutException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import sun.net.ConnectionResetException;

/** Reading from an asynchronous channel, or writing to it: of each there is one at a time. */
final class DetsimTransfer {
    private final DetsimAsynchronousSocketChannel channel;
    private final boolean reads;
    /** Guarded by the channel's lock, as all that it waits with. */
    boolean isPending;
    private @Nullable Buffers buffers;
    private @Nullable Runnable scopes;
    private @Nullable CompletionHandler<Number, Object> handler;
    private @Nullable Object attachment;
    private @Nullable PendingFuture<Number, Object> future;
    private @Nullable Future<?> timer;

    DetsimTransfer(DetsimAsynchronousSocketChannel channel, boolean reads) {
        this.channel = channel;
        this.reads = reads;
    }

    /** Where bytes come from or go to: one buffer, or else several. */
    static final class Buffers {
        final @Nullable ByteBuffer one;
        final ByteBuffer[] all;

        Buffers(@Nullable ByteBuffer one, ByteBuffer[] all) {
            this.one = one;
            this.all = all;
        }

        Number count(int bytes) {
            return one == null ? (Number) Long.valueOf(bytes) : (Number) Integer.valueOf(bytes);
        }
    }

    private void enable() {
        if (reads) {
            channel.enableReading();
        } else {
            channel.enableWriting();
        }
    }

    /** What the program is told of a failure. */
    private Throwable told(Throwable e) {
        return e instanceof ClosedChannelException ? new AsynchronousCloseException()
                : reads && e instanceof ConnectionResetException ? new IOException(e.getMessage()) : e;
    }

    // ---- when it is asked for

    @SuppressWarnings("unchecked")
    <V extends Number, A> @Nullable Future<V> start(Buffers given, long timeout, TimeUnit unit, @Nullable A toTell,
            @Nullable CompletionHandler<V, ? super A> callback) {
        Invoker.GroupAndInvokeCount invokes = Invoker.getGroupAndInvokeCount();
        boolean direct = Invoker.mayInvokeDirect(invokes, channel.port);
        boolean waits = false;
        int count = IOStatus.UNAVAILABLE;
        Throwable failure = null;
        try {
            channel.begin();
            if (callback == null || direct || !channel.port.isFixedThreadPool()) {
                count = channel.transfer(reads, given);
            }
            if (count == IOStatus.UNAVAILABLE) {
                var pending = callback == null ? new PendingFuture<Number, Object>(channel, this) : null;
                synchronized (channel.updateLock) {
                    await(given, toTell, (CompletionHandler<Number, Object>) (CompletionHandler<?, ?>) callback,
                            pending);
                    timer = timeout > 0 ? channel.port.schedule(this::timeOut, timeout, unit) : null;
                    isPending = true;
                    channel.updateEvents();
                }
                waits = true;
                return (Future<V>) pending;
            }
        } catch (IOException | RuntimeException e) {
            failure = told(e);
        } finally {
            if (!waits) {
                enable();
            }
            channel.end();
        }
        V result = failure == null ? (V) given.count(count) : null;
        if (callback == null) {
            return CompletedFuture.withResult(result, failure);
        }
        if (direct) {
            Invoker.invokeDirect(invokes, callback, toTell, result, failure);
        } else {
            Invoker.invokeIndirectly(channel, callback, toTell, result, failure);
        }
        return null;
    }

    private void await(Buffers given, @Nullable Object toTell, @Nullable CompletionHandler<Number, Object> callback,
            @Nullable PendingFuture<Number, Object> pending) {
        buffers = given;
        scopes = IOUtil.acquireScopes(given.one, given.all);
        handler = callback;
        attachment = toTell;
        future = pending;
    }

    // ---- when the socket is ready

    void finish(boolean mayInvokeDirect) {
        Buffers given = Objects.requireNonNull(buffers);
        CompletionHandler<Number, Object> callback = handler;
        Object toTell = attachment;
        PendingFuture<Number, Object> pending = future;
        Future<?> timeout = timer;
        int count = -1;
        Throwable failure = null;
        try {
            channel.begin();
            count = channel.transfer(reads, given);
            if (count == IOStatus.UNAVAILABLE) {
                synchronized (channel.updateLock) {
                    isPending = true;
                }
                return;
            }
            IOUtil.releaseScopes(scopes);
            enable();
        } catch (IOException | RuntimeException e) {
            enable();
            failure = told(e);
        } finally {
            if (!(failure instanceof AsynchronousCloseException)) {
                synchronized (channel.updateLock) {
                    channel.updateEvents();
                }
            }
            channel.end();
        }
        if (timeout != null) {
            timeout.cancel(false);
        }
        Number result = failure == null ? given.count(count) : null;
        if (callback == null) {
            Objects.requireNonNull(pending).setResult(result, failure);
        } else if (mayInvokeDirect) {
            Invoker.invokeUnchecked(callback, toTell, result, failure);
        } else {
            Invoker.invokeIndirectly(channel, callback, toTell, result, failure);
        }
    }

    private void timeOut() {
        CompletionHandler<Number, Object> callback;
        Object toTell;
        PendingFuture<Number, Object> pending;
        synchronized (channel.updateLock) {
            if (!isPending) {
                return;
            }
            isPending = false;
            callback = handler;
            toTell = attachment;
            pending = future;
        }
        if (reads) {
            channel.enableReading(true);
        } else {
            channel.enableWriting(true);
        }
        Exception e = new InterruptedByTimeoutException();
        if (callback == null) {
            Objects.requireNonNull(pending).setFailure(e);
        } else {
            Invoker.invokeIndirectly(channel, callback, toTell, null, e);
        }
    }
}
