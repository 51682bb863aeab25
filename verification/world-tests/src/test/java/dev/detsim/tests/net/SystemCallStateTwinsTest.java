package dev.detsim.tests.net;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Selector;

/** The state of threads that wait for the network. */
class SystemCallStateTwinsTest {
    /** Longer than it takes to get into the call. */
    private static final long WHILE = 50;

    @TwinTest(seeds = 3)
    void aPlatformThreadThatAcceptsOrReadsRuns(Seen seen) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread thread = Thread.ofPlatform().start(() -> serve(server));
            Thread.sleep(WHILE);
            tell(thread, seen);
            try (Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
                Thread.sleep(WHILE);
                tell(thread, seen);
                client.getOutputStream().write(1);
            }
            thread.join();
        }
    }

    private static void tell(Thread thread, Seen seen) {
        seen.answer(thread.getState());
        seen.answer(ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId()).getThreadState());
    }

    @TwinTest(seeds = 3)
    void aVirtualThreadThatAcceptsWaits(Seen seen) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread thread = Thread.startVirtualThread(() -> serve(server));
            Thread.sleep(WHILE);
            seen.answer(thread.getState());
            try (Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
                client.getOutputStream().write(1);
            }
            thread.join();
        }
    }

    @TwinTest(seeds = 3)
    void aThreadThatSelectsRuns(Seen seen) throws Exception {
        try (Selector selector = Selector.open()) {
            Thread thread = Thread.ofPlatform().start(() -> select(selector));
            Thread.sleep(WHILE);
            tell(thread, seen);
            selector.wakeup();
            thread.join();
        }
    }

    private static void serve(ServerSocket server) {
        try (Socket accepted = server.accept()) {
            accepted.getInputStream().read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void select(Selector selector) {
        try {
            selector.select();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
