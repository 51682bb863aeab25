package dev.detsim.tests.bugs.machines;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import dev.detsim.tests.bugs.textbook.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;

/** The mistakes of this package. */
public final class Machines {
    /** All of them. */
    public static final List<Mistake> ALL = List.of(
            of("last file of a directory for the newest", () -> recover((_, next) -> next),
                    () -> recover(BinaryOperator.maxBy(Comparator.naturalOrder()))),
            of("newest file by its time", () -> recover(BinaryOperator.maxBy(Comparator.comparingLong(Machines::time))),
                    () -> recover(BinaryOperator.maxBy(Comparator.naturalOrder()))),
            of("order of `Set.of`", () -> sign(Set.of("amount", "currency")),
                    () -> sign(new TreeSet<>(Set.of("amount", "currency")))),
            of("number in the language of the machine", () -> store("%.1f".formatted(1.5)),
                    () -> store(String.format(Locale.ROOT, "%.1f", 1.5))),
            of("park without a loop", () -> await(false), () -> await(true)),
            of("class initialisers on all carriers", () -> Rates.load(Thread.ofVirtual()),
                    () -> Rates.load(Thread.ofPlatform())));
    private static final int SEGMENTS = 3;
    private volatile boolean ready;

    private Machines() {
    }

    private static Mistake of(String name, Program wrong, Program right) {
        return new Mistake(name, wrong, right);
    }

    /** A log goes on in the last of its segments. */
    private static void recover(BinaryOperator<Path> later) throws IOException {
        var log = Files.createTempDirectory("log");
        for (int i = 0; i < SEGMENTS; i++) {
            Files.writeString(log.resolve("segment-" + i), "records");
        }
        try (var segments = Files.list(log)) {
            var last = segments.reduce(later).orElseThrow();
            Crew.check(last.endsWith("segment-" + (SEGMENTS - 1)), "goes on after " + last);
        }
    }

    private static long time(Path file) {
        return file.toFile().lastModified();
    }

    /** Another process signs the same fields, and must come to the same text. */
    private static void sign(Set<String> fields) {
        var signed = String.join("&", fields);
        Crew.check(signed.equals("amount&currency"), "signed " + signed);
    }

    /** Another program reads the number. */
    private static void store(String number) {
        Crew.check(Double.parseDouble(number) > 1, "stored " + number);
    }

    private static void await(boolean again) {
        var work = new Machines();
        var waiter = Thread.currentThread();
        new Thread(() -> {
            work.ready = true;
            LockSupport.unpark(waiter);
        }).start();
        do {
            if (!work.ready) {
                LockSupport.park(work);
            }
        } while (again && !work.ready);
        Crew.check(work.ready, "goes on too early");
    }
}
