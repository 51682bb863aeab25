package sun.nio.ch;

import dev.detsim.hooks.Nullable;
import java.io.FileDescriptor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.AcceptPendingException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.NotYetBoundException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** What {@code UnixAsynchronousServerSocketChannelImpl} is on Linux: it makes the same calls, and takes the same locks. */
public final class DetsimAsynchronousServerSocketChannel extends AsynchronousServerSocketChannelImpl
        implements
            DetsimPort.PollableChannel {
    private final NativeDispatcher dispatcher = new SocketDispatcher();
    private final DetsimPort port;
    private final int number;
    private final AtomicBoolean isAccepting = new AtomicBoolean();
    private final Object updateLock = new Object();
    private boolean isPending;
    private @Nullable CompletionHandler<AsynchronousSocketChannel, Object> handler;
    private @Nullable Object attachment;
    private @Nullable PendingFuture<AsynchronousSocketChannel, Object> future;

    /** A new channel of a group. */
    public DetsimAsynchronousServerSocketChannel(DetsimPort port) throws IOException {
        super(port);
        IOUtil.configureBlocking(fd, false);
        this.port = port;
        number = IOUtil.fdVal(fd);
        port.register(number, this);
    }

    @Override
    public AsynchronousChannelGroupImpl group() {
        return port;
    }

    @Override
    void implClose() throws IOException {
        port.unregister(number);
        dispatcher.close(fd);
        synchronized (updateLock) {
            if (!isPending) {
                return;
            }
            isPending = false;
        }
        AsynchronousCloseException e = new AsynchronousCloseException();
        if (handler == null) {
            Objects.requireNonNull(future).setFailure(e);
        } else {
            Invoker.invokeIndirectly(this, handler, attachment, null, e);
        }
    }

    /**
     * A try to accept.
     *
     * @param isOver  false if nobody has come yet
     * @param channel null if it failed
     * @param failure what it failed of
     */
    private record Accepted(boolean isOver, @Nullable AsynchronousSocketChannel channel, @Nullable Throwable failure) {
    }

    /** {@code ifNone} is run if nobody has come. */
    private Accepted accept(Runnable ifNone) {
        FileDescriptor accepted = new FileDescriptor();
        InetSocketAddress[] peer = new InetSocketAddress[1];
        try {
            begin();
            if (Net.accept(fd, accepted, peer) == IOStatus.UNAVAILABLE) {
                ifNone.run();
                port.startPoll(number, DetsimPort.READ);
                return new Accepted(false, null, null);
            }
        } catch (ClosedChannelException e) {
            return new Accepted(true, null, new AsynchronousCloseException());
        } catch (IOException | RuntimeException e) {
            return new Accepted(true, null, e);
        } finally {
            end();
        }
        return finish(accepted, peer[0]);
    }

    private Accepted finish(FileDescriptor accepted, InetSocketAddress peer) {
        try {
            return new Accepted(true, new DetsimAsynchronousSocketChannel(port, accepted, peer), null);
        } catch (IOException e) {
            try {
                dispatcher.close(accepted);
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            return new Accepted(true, null, e);
        }
    }

    @Override
    public void onEvent(int events, boolean mayInvokeDirect) {
        synchronized (updateLock) {
            if (!isPending) {
                return;
            }
            isPending = false;
        }
        Accepted accepted = accept(() -> {
            synchronized (updateLock) {
                isPending = true;
            }
        });
        if (accepted.isOver) {
            tell(accepted);
        }
    }

    private void tell(Accepted accepted) {
        CompletionHandler<AsynchronousSocketChannel, Object> toldHandler = handler;
        Object told = attachment;
        PendingFuture<AsynchronousSocketChannel, Object> toldFuture = future;
        isAccepting.set(false);
        if (toldHandler != null) {
            Invoker.invoke(this, toldHandler, told, accepted.channel, accepted.failure);
            return;
        }
        Objects.requireNonNull(toldFuture).setResult(accepted.channel, accepted.failure);
        if (accepted.channel != null && toldFuture.isCancelled()) {
            try {
                accepted.channel.close();
            } catch (IOException e) {
                // Nobody knows it.
            }
        }
    }

    @Override
    @Nullable
    Future<AsynchronousSocketChannel> implAccept(@Nullable Object given,
            @Nullable CompletionHandler<AsynchronousSocketChannel, Object> callback) {
        if (!isOpen()) {
            Throwable e = new ClosedChannelException();
            if (callback == null) {
                return CompletedFuture.withFailure(e);
            }
            Invoker.invoke(this, callback, given, null, e);
            return null;
        }
        if (localAddress == null) {
            throw new NotYetBoundException();
        }
        if (isAcceptKilled()) {
            throw new RuntimeException("Accept not allowed due cancellation");
        }
        if (!isAccepting.compareAndSet(false, true)) {
            throw new AcceptPendingException();
        }
        var pending = callback == null ? new PendingFuture<AsynchronousSocketChannel, Object>(this) : null;
        Accepted accepted = accept(() -> await(given, callback, pending));
        if (!accepted.isOver) {
            return pending;
        }
        isAccepting.set(false);
        if (callback == null) {
            return CompletedFuture.withResult(accepted.channel, accepted.failure);
        }
        Invoker.invokeIndirectly(this, callback, given, accepted.channel, accepted.failure);
        return null;
    }

    private void await(@Nullable Object given, @Nullable CompletionHandler<AsynchronousSocketChannel, Object> callback,
            @Nullable PendingFuture<AsynchronousSocketChannel, Object> pending) {
        synchronized (updateLock) {
            handler = callback;
            attachment = given;
            future = pending;
            isPending = true;
        }
    }
}
