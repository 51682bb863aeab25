package dev.detsim.tests.fs;

import dev.detsim.tests.twin.Seen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** A new directory, and what a scenario tells of it. */
final class Home {
    private final Path path;

    Home() {
        try {
            path = Files.createTempDirectory("home");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path resolve(String name) {
        return path.resolve(name);
    }

    Path path() {
        return path;
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /** What a call returns, or the class of what it throws. */
    static String failure(Callable<?> call) {
        try {
            return "returned " + call.call();
        } catch (Exception | Error e) {
            return e.getClass().getName();
        }
    }

    /** What a call returns, or what it throws with its message. */
    String message(Callable<?> call) {
        try {
            return "returned " + call.call();
        } catch (Exception | Error e) {
            return e.toString().replace(path.toString(), "HOME");
        }
    }

    /** All that is here, and how long the files are. */
    void names(Seen seen) throws IOException {
        try (Stream<Path> all = Files.walk(path)) {
            all.sorted().forEach(file -> seen.answer(path.relativize(file) + " " + length(file)));
        }
    }

    private static long length(Path file) {
        return Files.isRegularFile(file) ? file.toFile().length() : 0;
    }
}
