package dev.detsim.tests.jvm;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.io.BufferedReader;
import java.io.File;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;

/** Uses files and the network in worlds that have neither; the argument is a file that exists. */
final class WithoutDrivers {
    private WithoutDrivers() {
    }

    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0]);
        print("read", sim -> read(file));
        Path other = file.resolveSibling("other");
        List<SimBody> writers = List.of(sim -> Files.writeString(other, "text"), sim -> Files.delete(file),
                sim -> new FileOutputStream(other.toFile()).close(),
                sim -> new RandomAccessFile(other.toFile(), "rw").close(),
                sim -> System.out.println(other.toFile().mkdir()));
        writers.forEach(writer -> print("write", writer));
        print("connect", sim -> new Socket("localhost", 1).close());
        print("look up", sim -> InetAddress.getByName("n1"));
        print("native store", sim -> loadRocksDb());
        System.out.println("left: " + Files.exists(file) + " " + Files.exists(other));
    }

    private static void print(String what, SimBody body) {
        System.out.println(what + ": " + Simulator.seed(1).result(body).failure()
                .map(e -> e.toString().lines().findFirst().orElse("")).orElse("passed"));
    }

    /** Calls the hook that replaces the loader of RocksDB, and ignores errors as a loader with a fallback would. */
    private static void loadRocksDb() throws ReflectiveOperationException {
        try {
            Class.forName("java.lang.DetsimEscapeHooks").getMethod("loadRocksDb", Object.class, String.class)
                    .invoke(null, new WithoutDrivers(), "");
        } catch (InvocationTargetException e) {
            // The run must fail nevertheless.
        }
    }

    /** What code reads, and what the JDK reads for it: classes, resources, time zones. */
    private static void read(Path file) throws Exception {
        String text = Files.readString(file);
        try (BufferedReader reader = new BufferedReader(new FileReader(file.toFile()));
                RandomAccessFile random = new RandomAccessFile(file.toFile(), "r")) {
            check(text.equals(reader.readLine()) && text.equals(random.readLine()));
        }
        check(new File(file.toString()).length() == Files.size(file));
        check(Objects.requireNonNull(file.getParent().toFile().list()).length == 1);
        check(Objects.requireNonNull(WithoutDrivers.class.getResourceAsStream("WithoutDrivers.class")).read() == 0xca);
        check(ZoneId.of("Europe/Berlin").getRules().getTransitions().size() > 5);
    }

    private static void check(boolean holds) {
        if (!holds) {
            throw new AssertionError("read something else");
        }
    }
}
