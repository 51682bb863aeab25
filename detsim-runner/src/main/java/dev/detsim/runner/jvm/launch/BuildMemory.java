package dev.detsim.runner.jvm.launch;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Texts that last for one build, so that a rerun of a failed test can repeat the first run. Surefire reruns a test in the same JVM.
 * Gradle's retry plugin starts a new one, so under Gradle the texts are files among the results of the test task.
 */
public final class BuildMemory {
    private static final Map<String, String> TEXTS = new HashMap<>();

    private BuildMemory() {
    }

    /** Returns the text for a key; empty if there is none. */
    public static synchronized String get(String key) {
        return file(key).filter(Files::notExists).isPresent() ? "" : update(key, text -> text);
    }

    /** Stores the text for a key. */
    public static synchronized void put(String key, String text) {
        if (!get(key).equals(text)) {
            update(key, old -> text);
        }
    }

    /** Forgets the texts that are no files. */
    static synchronized void clear() {
        TEXTS.clear();
    }

    /** Replaces a text atomically, also among parallel JVMs, and returns the new text. */
    static synchronized String update(String key, UnaryOperator<String> change) {
        return file(key).map(file -> update(file, change))
                .orElseGet(() -> TEXTS.compute(key, (same, text) -> change.apply(text == null ? "" : text)));
    }

    /** The name depends on Gradle's process too, in case the directory is a leftover that Gradle no longer empties. */
    private static Optional<Path> file(String key) {
        return GradleWorker.results().map(directory -> {
            var owned = TestJvm.parent().map(ProcessHandle::pid).orElse(0L) + " " + key;
            return directory.resolve("detsim-" + UUID.nameUUIDFromBytes(owned.getBytes(StandardCharsets.UTF_8)));
        });
    }

    private static String update(Path path, UnaryOperator<String> change) {
        boolean wasInterrupted = Thread.interrupted(); // An interrupt would close the channel.
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.getChannel().lock(); // Closing the file releases the lock.
            var bytes = new byte[Math.toIntExact(file.length())];
            file.readFully(bytes);
            var text = change.apply(new String(bytes, StandardCharsets.UTF_8));
            file.setLength(0);
            file.write(text.getBytes(StandardCharsets.UTF_8));
            return text;
        } catch (IOException e) {
            throw new UncheckedIOException("[" + path + "]: expected a writable file; check its permissions", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
