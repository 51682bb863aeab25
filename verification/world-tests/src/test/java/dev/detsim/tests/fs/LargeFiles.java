package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/** Programs whose files exceed the heap of {@link LargeFilesTest}'s JVM. */
final class LargeFiles {
    static final int MEGABYTES = 100;
    private static final int MB = 1 << 20;

    private LargeFiles() {
    }

    public static void main(String[] arguments) throws Exception {
        System.out.println("use: " + simulatedUse());
        System.out.println("limit: " + Simulator.seed(1).result(_ -> swallowEverything()).failure().orElseThrow());
        var other = new FutureTask<>(LargeFiles::powerFailure);
        new Thread(other).start();
        System.out.println("power: " + powerFailure());
        System.out.println("power: " + other.get());
    }

    /** Returns the checksums of {@link #use} in a world, and its trace hash. */
    static String simulatedUse() {
        var sums = new ArrayList<Long>();
        RunResult run = Simulator.seed(1).run(_ -> sums.addAll(use(Files.createTempDirectory("large"))));
        return sums + " " + run.hash();
    }

    /** Writes, overwrites, maps and copies a large file, then many medium ones, and returns checksums. */
    static List<Long> use(Path directory) throws IOException {
        Path file = write(directory.resolve("file"), MEGABYTES * 8, 1);
        var sums = new ArrayList<>(List.of(checksum(file), checksum(write(file, MEGABYTES * 8, 2))));
        Path copy = directory.resolve("copy");
        try (var from = FileChannel.open(file, READ, WRITE);
                var to = FileChannel.open(copy, CREATE, WRITE);
                var arena = Arena.ofConfined()) {
            ByteBuffer mapped = from.map(FileChannel.MapMode.READ_WRITE, 0, from.size(), arena).asByteBuffer()
                    .put(77 * MB, (byte) 7);
            to.write(new ByteBuffer[] {mapped.slice(MB, mapped.capacity() - MB), mapped.slice(0, MB)});
            to.force(true);
        }
        sums.add(checksum(copy));
        Files.delete(copy);
        sums.add(checksum(Files.copy(file, copy)));
        Files.delete(copy);
        Files.delete(file);
        for (int i = 0; i < MEGABYTES * 8; i++) {
            write(directory.resolve("medium" + i), 1, i);
        }
        sums.add(checksum(directory.resolve("medium700")));
        return sums;
    }

    /** Writes blocks of 128 KB over what the file has. */
    private static Path write(Path file, int blocks, int seed) throws IOException {
        byte[] block = new byte[MB / 8];
        new Random(seed).nextBytes(block);
        try (var out = Files.newOutputStream(file, CREATE, WRITE)) {
            for (int i = 0; i < blocks; i++) {
                block[i]++;
                out.write(block);
            }
        }
        return file;
    }

    private static long checksum(Path file) throws IOException {
        var sum = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32());
        Files.copy(file, sum);
        return sum.getChecksum().getValue();
    }

    /** Returns what a power failure leaves of a file that was overwritten without an fsync, and the trace hash. */
    static String powerFailure() {
        var sum = new ArrayList<Long>();
        RunResult run = Simulator.seed(3).run(sim -> losePower(sim, sum));
        return sum + " " + run.hash();
    }

    private static void losePower(Sim sim, List<Long> sum) throws Exception {
        Path file = Path.of("/tmp/detsim-large-file");
        var node = sim.node("store").main(() -> {
            try (var channel = FileChannel.open(write(file, MEGABYTES * 8, 1), WRITE)) {
                channel.force(true);
            }
            write(file, MEGABYTES * 8, 2);
        }).start();
        node.awaitExit(Duration.ofMinutes(1));
        node.powerOff();
        node.main(() -> sum.add(checksum(file))).start().awaitExit(Duration.ofMinutes(1));
    }

    private static void swallowEverything() {
        try {
            write(Path.of("/tmp/detsim-large-file"), MEGABYTES * 80, 1);
        } catch (IOException | Error e) {
            System.out.println("swallowed");
        }
    }
}
