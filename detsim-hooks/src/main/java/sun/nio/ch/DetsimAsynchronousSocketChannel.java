package sun.nio.ch;

import dev.detsim.hooks.Nullable;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.ConnectionPendingException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import jdk.internal.util.Exceptions;

/** What {@code UnixAsynchronousSocketChannelImpl} is on Linux: it makes the same calls, and takes the same locks. */
public final class DetsimAsynchronousSocketChannel extends AsynchronousSocketChannelImpl
        implements
            DetsimPort.PollableChannel {
    private final NativeDispatcher dispatcher = new SocketDispatcher();
    final DetsimPort port;
    private final int number;
    final Object updateLock = new Object();
    private final DetsimTransfer reading = new DetsimTransfer(this, true);
    private final DetsimTransfer writing = new DetsimTransfer(this, false);
    private boolean isConnecting;
    private @Nullable InetSocketAddress target;
    private @Nullable CompletionHandler<Void, Object> handler;
    private @Nullable Object attachment;
    private @Nullable PendingFuture<Void, Object> future;

    /** A new channel of a group. */
    public DetsimAsynchronousSocketChannel(DetsimPort port) throws IOException {
        super(port);
        IOUtil.configureBlocking(fd, false);
        this.port = port;
        number = IOUtil.fdVal(fd);
        port.register(number, this);
    }

    /** The other end of one that was accepted. */
    DetsimAsynchronousSocketChannel(DetsimPort port, FileDescriptor fd, InetSocketAddress peer) throws IOException {
        super(port, fd, peer);
        number = IOUtil.fdVal(fd);
        IOUtil.configureBlocking(fd, false);
        try {
            port.register(number, this);
        } catch (IllegalStateException e) {
            throw new IOException(e);
        }
        this.port = port;
    }

    @Override
    public AsynchronousChannelGroupImpl group() {
        return port;
    }

    // ---- events

    /** To be called with the lock: waits for what the pending operations need. */
    void updateEvents() {
        int events = (reading.isPending ? DetsimPort.READ : 0)
                | (isConnecting || writing.isPending ? DetsimPort.WRITE : 0);
        if (events != 0) {
            port.startPoll(number, events);
        }
    }

    @Override
    public void onEvent(int events, boolean mayInvokeDirect) {
        boolean isBroken = (events & DetsimPort.BROKEN) != 0;
        finish(mayInvokeDirect, isBroken || (events & DetsimPort.READ) != 0,
                isBroken || (events & DetsimPort.WRITE) != 0);
    }

    private void finish(boolean mayInvokeDirect, boolean readable, boolean writable) {
        boolean reads;
        boolean writes;
        boolean connects;
        synchronized (updateLock) {
            reads = readable && reading.isPending;
            writes = writable && writing.isPending;
            connects = writable && !writes && isConnecting;
            reading.isPending &= !reads;
            writing.isPending &= !writes;
            isConnecting &= !connects;
        }
        if (writes) {
            writing.finish(mayInvokeDirect && !reads);
        }
        if (reads) {
            reading.finish(mayInvokeDirect);
        } else if (connects) {
            finishConnect(mayInvokeDirect);
        }
    }

    @Override
    void implClose() throws IOException {
        port.unregister(number);
        dispatcher.close(fd);
        finish(false, true, true);
    }

    @Override
    public void onCancel(PendingFuture<?, ?> task) {
        if (task.getContext() == reading) {
            killReading();
        } else if (task.getContext() == writing) {
            killWriting();
        } else {
            killConnect();
        }
    }

    // ---- connecting

    /** A call that may leave the channel connected. */
    private interface Step {
        /** False if that is still open. */
        boolean run() throws IOException;
    }

    /** Why a step failed, after the channel was closed; null if it did not. {@code isOver[0]} says whether it has an end. */
    private @Nullable Throwable connect(Step step, boolean[] isOver) {
        Throwable failure = null;
        try {
            begin();
            isOver[0] = step.run();
            if (isOver[0]) {
                synchronized (stateLock) {
                    state = ST_CONNECTED;
                    localAddress = Net.localAddress(fd);
                    remoteAddress = target;
                }
            }
        } catch (ClosedChannelException e) {
            failure = Exceptions.ioException(new AsynchronousCloseException(), target);
        } catch (IOException e) {
            failure = Exceptions.ioException(e, target);
        } catch (RuntimeException e) {
            failure = e;
        } finally {
            end();
        }
        if (failure != null) {
            isOver[0] = true;
            closeAfter(failure);
        }
        return failure;
    }

    private void closeAfter(Throwable failure) {
        try {
            close();
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private void finishConnect(boolean mayInvokeDirect) {
        Throwable failure = connect(() -> {
            DetsimSocketHooks.calls().isConnected(number);
            return true;
        }, new boolean[1]);
        if (handler == null) {
            Objects.requireNonNull(future).setResult(null, failure);
        } else if (mayInvokeDirect) {
            Invoker.invokeUnchecked(handler, attachment, null, failure);
        } else {
            Invoker.invokeIndirectly(this, handler, attachment, null, failure);
        }
    }

    @Override
    @SuppressWarnings("unchecked")
    <A> @Nullable Future<Void> implConnect(SocketAddress remote, @Nullable A given,
            @Nullable CompletionHandler<Void, ? super A> callback) {
        if (!isOpen()) {
            return tell(given, callback, new ClosedChannelException());
        }
        InetSocketAddress address = Net.checkAddress(remote);
        synchronized (stateLock) {
            if (state == ST_CONNECTED) {
                throw new AlreadyConnectedException();
            }
            if (state == ST_PENDING) {
                throw new ConnectionPendingException();
            }
            state = ST_PENDING;
            target = address;
        }
        PendingFuture<Void, Object> pending = callback == null ? new PendingFuture<>(this) : null;
        boolean[] isOver = new boolean[1];
        Throwable failure = connect(() -> {
            boolean isConnected = Net.connect(fd, address.getAddress(), address.getPort()) != IOStatus.UNAVAILABLE;
            if (!isConnected) {
                await(given, (CompletionHandler<Void, Object>) callback, pending);
            }
            return isConnected;
        }, isOver);
        return isOver[0] ? tell(given, callback, failure) : pending;
    }

    private void await(@Nullable Object given, @Nullable CompletionHandler<Void, Object> callback,
            @Nullable PendingFuture<Void, Object> pending) {
        synchronized (updateLock) {
            handler = callback;
            attachment = given;
            future = pending;
            isConnecting = true;
            updateEvents();
        }
    }

    private <A> @Nullable Future<Void> tell(@Nullable A given, @Nullable CompletionHandler<Void, ? super A> callback,
            @Nullable Throwable failure) {
        if (callback == null) {
            return CompletedFuture.withResult(null, failure);
        }
        Invoker.invoke(this, callback, given, null, failure);
        return null;
    }

    // ---- bytes

    @Override
    <V extends Number, A> @Nullable Future<V> implRead(boolean scatters, ByteBuffer to, ByteBuffer[] all, long timeout,
            TimeUnit unit, @Nullable A given, @Nullable CompletionHandler<V, ? super A> callback) {
        return reading.start(new DetsimTransfer.Buffers(scatters ? null : to, all), timeout, unit, given, callback);
    }

    @Override
    <V extends Number, A> @Nullable Future<V> implWrite(boolean gathers, ByteBuffer from, ByteBuffer[] all,
            long timeout,
            TimeUnit unit, @Nullable A given, @Nullable CompletionHandler<V, ? super A> callback) {
        return writing.start(new DetsimTransfer.Buffers(gathers ? null : from, all), timeout, unit, given, callback);
    }

    /** Moves bytes now, if that is possible. */
    int transfer(boolean reads, DetsimTransfer.Buffers buffers) throws IOException {
        ByteBuffer one = buffers.one;
        if (one == null) {
            return (int) (reads ? IOUtil.read(fd, buffers.all, true, dispatcher)
                    : IOUtil.write(fd, buffers.all, true, dispatcher));
        }
        return reads ? IOUtil.read(fd, one, -1, true, dispatcher) : IOUtil.write(fd, one, -1, true, dispatcher);
    }
}
