package dev.detsim.samples.raft.simulation;

import dev.detsim.Sim;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

/** Programs that each use one part of the simulator, so that {@link CostTest} shows which part has become more expensive. */
final class SmallPrograms {
    private static final int TIMES = 2_000;

    private SmallPrograms() {
    }

    /** Only starts and ends five nodes. */
    static void idle(Sim sim) throws InterruptedException {
        sim.nodes("n", 5).forEach(node -> node.main(() -> Thread.sleep(10_000)).start());
        Thread.sleep(1_000);
    }

    @SuppressWarnings("AddressSelection") // A node has one address.
    static void echo(Sim sim) throws Exception {
        sim.node("server").main(() -> {
            try (var listener = new ServerSocket(7000); var socket = listener.accept()) {
                socket.setTcpNoDelay(true);
                socket.getInputStream().transferTo(socket.getOutputStream());
            }
        }).start().awaitPort(7000, Duration.ofMinutes(1));
        try (var socket = new Socket("server", 7000)) {
            socket.setTcpNoDelay(true);
            byte[] message = new byte[16];
            for (int trip = 0; trip < TIMES; trip++) {
                socket.getOutputStream().write(message);
                socket.getInputStream().readNBytes(message, 0, message.length);
            }
        }
    }

    static void timers() throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (int i = 1; i <= 10; i++) {
            long period = i * 100_000L;
            threads.add(Thread.ofPlatform().start(() -> {
                for (int n = 0; n < TIMES / 10; n++) {
                    LockSupport.parkNanos(period);
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    static void pool() throws Exception {
        try (var pool = Executors.newFixedThreadPool(4)) {
            for (int round = 0; round < TIMES / 10; round++) {
                var results = new ArrayList<Future<Integer>>();
                for (int i = 0; i < 10; i++) {
                    int input = round + i;
                    results.add(pool.submit(() -> input * input));
                }
                for (var result : results) {
                    result.get();
                }
            }
        }
    }

    static void journal(Sim sim) throws Exception {
        sim.node("writer").main(() -> {
            try (var file =
                    FileChannel.open(Path.of("journal"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                for (int i = 0; i < TIMES; i++) {
                    file.write(ByteBuffer.allocate(100));
                    file.force(false);
                }
            }
        }).start().awaitExit(Duration.ofMinutes(5));
    }

    /** Makes only accesses to plain memory. */
    static void arithmetic() {
        int[] sums = new int[100];
        for (int i = 1; i < 100 * TIMES; i++) {
            sums[i % 100] += sums[(i - 1) % 100] + i;
        }
    }

    /** Makes shared accesses in a thread that is alone. */
    @SuppressWarnings("UnnecessaryAsync") // Calls of a thread-safe map are scheduling points.
    static void computation() {
        var counts = new ConcurrentHashMap<Integer, Integer>();
        for (int i = 0; i < 100 * TIMES; i++) {
            counts.put(i % 100, counts.getOrDefault(i % 100, 0) ^ 1);
        }
    }
}
