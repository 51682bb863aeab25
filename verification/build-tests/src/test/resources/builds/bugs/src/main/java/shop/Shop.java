package shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;

/** Each faulty line ends in a comment with the line that replaces it. */
class Shop {
    static int discount;

    final AtomicInteger sold = new AtomicInteger();
    boolean wasVisited; // fix: volatile boolean wasVisited;

    void sell() {
        sold.set(sold.get() + 1); // fix: sold.incrementAndGet();
    }

    void visit() {
        wasVisited = true;
    }

    static void archive(Path from, Path to) throws IOException {
        Files.writeString(to, take(from)); // fix: Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    private static String take(Path file) throws IOException {
        String text = Files.readString(file);
        Files.delete(file);
        return text;
    }

    static void save(Path file, String text) throws IOException {
        Path next = Files.createFile(Path.of("next"));
        Files.writeString(next, text); // fix: Files.writeString(next, text, StandardOpenOption.SYNC);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    static int price() {
        return 10 - discount;
    }

    static int salePrice() {
        discount = 3; // fix: int discount = 3;
        return 10 - discount;
    }
}
