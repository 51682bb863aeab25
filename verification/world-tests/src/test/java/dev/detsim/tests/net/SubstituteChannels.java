package dev.detsim.tests.net;

import dev.detsim.agent.start.HookClasses;
import dev.detsim.tests.twin.TwinHashes;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;

/** Asynchronous channels as nodes have them on macOS and Windows. */
public final class SubstituteChannels extends AsynchronousChannelProvider {
    /** Called by the JDK, which finds the class by a system property. */
    public SubstituteChannels() {
    }

    /** Prints the hashes of the scenarios on asynchronous channels: needs the number of seeds. */
    public static void main(String[] args) throws Exception {
        HookClasses.defineSubstitutes();
        TwinHashes.hashes(AsynchronousTwinsTest.class, Integer.parseInt(args[0])).forEach(System.out::println);
        System.exit(0);
    }

    private <T> T call(String hook, Class<T> type, Object... arguments) throws IOException {
        try {
            Method found = Arrays.stream(Class.forName("java.lang.DetsimElsewhereHooks").getMethods())
                    .filter(method -> method.getName().equals(hook)).findFirst().orElseThrow();
            return type.cast(found.invoke(null, arguments));
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IOException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(hook, e);
        }
    }

    @Override
    public AsynchronousChannelGroup openAsynchronousChannelGroup(int threads, ThreadFactory factory)
            throws IOException {
        return call("fixedGroup", AsynchronousChannelGroup.class, this, threads, factory);
    }

    @Override
    public AsynchronousChannelGroup openAsynchronousChannelGroup(ExecutorService executor, int threads)
            throws IOException {
        return call("group", AsynchronousChannelGroup.class, this, executor, threads);
    }

    @Override
    public AsynchronousServerSocketChannel openAsynchronousServerSocketChannel(AsynchronousChannelGroup group)
            throws IOException {
        return call("serverChannel", AsynchronousServerSocketChannel.class, this, group);
    }

    @Override
    public AsynchronousSocketChannel openAsynchronousSocketChannel(AsynchronousChannelGroup group)
            throws IOException {
        return call("channel", AsynchronousSocketChannel.class, this, group);
    }
}
