package dev.detsim.core.run;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.core.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The world before the first one. It uses what most worlds use, so that classes of the JDK and of the drivers are
 * loaded and initialised, and native libraries linked, in a world that nobody looks at.
 */
final class WarmUpWorld {
    private WarmUpWorld() {
    }

    /** Apart, since the world's threads use the class around it, which must have been initialised by then. */
    private static final class Once {
        static final RunResult RESULT = WorldRun.ofWarmUp(WarmUpWorld::body);
    }

    /** Runs it if it has not run in this JVM. */
    static void check() {
        if (Once.RESULT.failure().isPresent()) {
            throw new IllegalStateException("detsim cannot run in this JVM: its warm-up simulation"
                    + " failed", Once.RESULT.failure().get());
        }
    }

    private static void body(Sim sim) throws Exception {
        threads();
        if (DetsimWorld.current().hasDisks()) {
            files(Files.createTempDirectory("warm"));
        }
        if (hasNetwork()) {
            sockets();
        }
    }

    private static boolean hasNetwork() {
        return World.of(DetsimWorld.current()).drivers.network() != null;
    }

    private static void threads() throws Exception {
        ScheduledExecutorService pool = Executors.newScheduledThreadPool(2);
        pool.schedule(() -> 1, 1, TimeUnit.MILLISECONDS).get();
        CompletableFuture.supplyAsync(() -> 1).orTimeout(1, TimeUnit.SECONDS).get();
        pool.shutdown();
        Thread virtual = Thread.ofVirtual().start(Thread::yield);
        virtual.join();
    }

    private static void files(Path directory) throws IOException {
        Path file = directory.resolve("file");
        try (FileChannel ch = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ch.write(ByteBuffer.wrap(new byte[8]));
            ch.force(true);
        }
        Files.readAllBytes(file);
        Files.delete(file);
    }

    private static void sockets() throws IOException {
        try (ServerSocket server = new ServerSocket(0)) {
            Thread peer = new Thread(() -> answer(server));
            peer.start();
            try (Socket s = new Socket(InetAddress.getLocalHost(), server.getLocalPort())) {
                s.getOutputStream().write(1);
                s.getInputStream().read();
            }
        }
    }

    private static void answer(ServerSocket server) {
        try (Socket s = server.accept()) {
            s.getOutputStream().write(s.getInputStream().read());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
