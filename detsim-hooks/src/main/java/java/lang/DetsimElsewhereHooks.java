package java.lang;

import java.io.IOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import sun.nio.ch.DetsimAsynchronousServerSocketChannel;
import sun.nio.ch.DetsimAsynchronousSocketChannel;
import sun.nio.ch.DetsimPort;
import sun.nio.ch.DetsimSelector;
import sun.nio.ch.ThreadPool;

/** The hooks of questions that systems answer in different ways. */
public final class DetsimElsewhereHooks {
    private DetsimElsewhereHooks() {
    }

    /** What Linux denies. */
    public static boolean no() {
        return false;
    }

    /** What Linux affirms. */
    public static boolean yes() {
        return true;
    }

    /** {@code SelectorProvider.openSelector()}. */
    public static AbstractSelector selector(Object provider) throws IOException {
        return new DetsimSelector((SelectorProvider) provider);
    }

    // ---- asynchronous channels of sockets

    /** {@code openAsynchronousChannelGroup(int, ThreadFactory)}. */
    public static AsynchronousChannelGroup fixedGroup(Object provider, int threads, ThreadFactory factory)
            throws IOException {
        return DetsimPort.fixed((AsynchronousChannelProvider) provider, threads, factory);
    }

    /** {@code openAsynchronousChannelGroup(ExecutorService, int)}. */
    public static AsynchronousChannelGroup group(Object provider, ExecutorService executor, int threads)
            throws IOException {
        return DetsimPort.start((AsynchronousChannelProvider) provider, ThreadPool.wrap(executor, threads));
    }

    /** {@code openAsynchronousServerSocketChannel(AsynchronousChannelGroup)}. */
    public static AsynchronousServerSocketChannel serverChannel(Object provider, AsynchronousChannelGroup group)
            throws IOException {
        return new DetsimAsynchronousServerSocketChannel(DetsimPort.of((AsynchronousChannelProvider) provider, group));
    }

    /** {@code openAsynchronousSocketChannel(AsynchronousChannelGroup)}. */
    public static AsynchronousSocketChannel channel(Object provider, AsynchronousChannelGroup group)
            throws IOException {
        return new DetsimAsynchronousSocketChannel(DetsimPort.of((AsynchronousChannelProvider) provider, group));
    }
}
