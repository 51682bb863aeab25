package dev.detsim.tests.bugs.planted;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** A store of two numbers, how many sales there were and their sum. What it has counted outlives the process and the loss of power. */
final class Till {
    /** What is wrong with it. */
    enum Mistake {
        /** Nothing. */
        NONE,
        /** A file gets its name before its bytes are on the disk. */
        BYTES_NOT_FORCED,
        /** The new name is relied on before it is on the disk. */
        NAME_NOT_FORCED,
        /** The old file goes before the new one comes. */
        DELETES_FIRST,
        /** The numbers have a file each. */
        TWO_FILES
    }

    private static final Path BOTH = Path.of("till");
    private static final Path SUM = Path.of("sum");
    private final Mistake mistake;
    private long count;
    private long sum;

    /** One that has just been started. */
    Till(Mistake mistake) throws IOException {
        this.mistake = mistake;
        if (Files.exists(BOTH)) {
            var numbers = Files.readString(BOTH).split(" ");
            count = Long.parseLong(numbers[0]);
            sum = Long.parseLong(mistake == Mistake.TWO_FILES ? Files.readString(SUM) : numbers[1]);
        }
    }

    long count() {
        return count;
    }

    long sum() {
        return sum;
    }

    /** Counts a sale. */
    void sell(int price) throws IOException {
        count++;
        sum += price;
        if (mistake == Mistake.TWO_FILES) {
            save(SUM, "" + sum);
        }
        save(BOTH, count + " " + sum);
    }

    private void save(Path file, String text) throws IOException {
        var next = Path.of(file + ".new");
        Files.writeString(next, text);
        if (mistake != Mistake.BYTES_NOT_FORCED) {
            force(next, WRITE);
        }
        if (mistake == Mistake.DELETES_FIRST) {
            Files.deleteIfExists(file);
        }
        Files.move(next, file, ATOMIC_MOVE);
        if (mistake != Mistake.NAME_NOT_FORCED) {
            force(Path.of("."), READ);
        }
    }

    private static void force(Path file, OpenOption how) throws IOException {
        try (var channel = FileChannel.open(file, how)) {
            channel.force(true);
        }
    }
}
