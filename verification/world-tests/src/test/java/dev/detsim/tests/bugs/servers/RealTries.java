package dev.detsim.tests.bugs.servers;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs each server and its clients for real, on this machine, and counts how often it goes wrong. */
final class RealTries {
    /** Deleted at the end of all: a server may still write when its clients have what they want. */
    private static final List<Path> DIRECTORIES = new ArrayList<>();

    private RealTries() {
    }

    /** Argument: how many tries for each server. */
    public static void main(String[] args) throws Exception {
        int tries = Integer.parseInt(args[0]);
        for (SmallServer server : SmallServer.ALL) {
            System.out.printf("%-25s %4d of %d, right version %d%n", server, failures(server, server.wrong(), tries),
                    tries,
                    failures(server, server.right(), tries));
        }
        for (Path directory : DIRECTORIES) {
            delete(directory);
        }
    }

    private static int failures(SmallServer server, SmallServer.Maker version, int tries) throws Exception {
        int failures = 0;
        for (int i = 0; i < tries; i++) {
            failures += fails(server, version) ? 1 : 0;
        }
        return failures;
    }

    private static boolean fails(SmallServer server, SmallServer.Maker version) throws Exception {
        var failed = new AtomicBoolean();
        Thread.setDefaultUncaughtExceptionHandler((_, _) -> failed.set(true));
        Path directory = Files.createTempDirectory("server");
        DIRECTORIES.add(directory);
        try (var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Service service = version.in(directory);
            Thread.ofPlatform().daemon().start(() -> Server.serve(socket, service));
            server.use().of(new Client("localhost", socket.getLocalPort()));
        } catch (AssertionError e) {
            failed.set(true);
        }
        return failed.get();
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
