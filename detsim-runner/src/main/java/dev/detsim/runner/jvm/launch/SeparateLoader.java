package dev.detsim.runner.jvm.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.ArrayList;

/**
 * Runs simulations in this JVM, with a second copy of all classes, for a debugger that cannot follow into a child JVM. The agent is
 * attached before any of the copies is loaded. They therefore keep their breakpoints, and run as in a JVM with {@code -javaagent}.
 */
final class SeparateLoader {
    private static volatile boolean isStarted;

    private SeparateLoader() {
    }

    /** Returns false if the agent was already attached for the original classes, or if these are in a named module. */
    static boolean isPossible(Class<?> test) {
        try {
            Class.forName("java.lang.DetsimMode", false, null);
            return isStarted;
        } catch (ClassNotFoundException noAgent) {
            return !test.getModule().isNamed();
        }
    }

    static Connection start(Class<?> test) throws IOException, ReflectiveOperationException {
        var urls = new ArrayList<URL>();
        for (var entry : TestClassPath.of(test)) {
            urls.add(entry.toUri().toURL());
        }
        var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        if (test.desiredAssertionStatus()) {
            loader.setDefaultAssertionStatus(true);
        }
        isStarted = true;
        loader.loadClass("dev.detsim.core.run.Worlds").getMethod("prepare").invoke(null);
        var requests = Pipe.open();
        var responses = Pipe.open();
        var server = (Runnable) loader.loadClass(HostServer.class.getName())
                .getConstructor(InputStream.class, OutputStream.class)
                .newInstance(Channels.newInputStream(requests.source()), Channels.newOutputStream(responses.sink()));
        var thread = new Thread(server, "detsim-host");
        thread.setContextClassLoader(loader);
        thread.setDaemon(true);
        thread.start();
        return new Connection(Channels.newInputStream(responses.source()), Channels.newOutputStream(requests.sink()),
                () -> "the thread that runs simulations has ended");
    }
}
