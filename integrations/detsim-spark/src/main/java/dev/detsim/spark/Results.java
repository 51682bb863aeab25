package dev.detsim.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The directory of a sweep on the machine of the driver, as {@code detsim.results} names it. An empty file says that all results of a unit
 * are there.
 */
final class Results {
    /** When the worlds of all units begin: detsim-runner reads it there. */
    static final String DATE = "date.txt";
    /** As detsim-runner names the results of a unit: its index, and how many seeds have failed. */
    private static final Pattern FAILED = Pattern.compile("unit-(\\d+)-0*[1-9]\\d*-failed.*\\.txt");
    /** Keeps a walk of the directory from meeting a file that is being renamed. The driver and its plugin each have an instance. */
    private static final Object LOCK = new Object();

    private final Path directory;

    Results(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    Path directory() {
        return directory;
    }

    private Path done(int unit) {
        return directory.resolve("done").resolve("unit-" + unit);
    }

    /** Those of so many units that have yet to run. */
    List<Integer> missing(int count) {
        return IntStream.range(0, count).filter(unit -> !Files.exists(done(unit))).boxed().toList();
    }

    /** The date of the sweep, which its first driver has written down. */
    String date() {
        try {
            Path file = directory.resolve(DATE);
            if (!Files.exists(file)) {
                write(file, Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
            }
            return Files.readString(file);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** The results of units before this one in which seeds have failed: the names of files, which may have folders. */
    String[] failedBefore(int unit) {
        if (!Files.isDirectory(directory)) {
            return new String[0];
        }
        synchronized (LOCK) {
            try (Stream<Path> all = Files.walk(directory)) {
                return all.filter(file -> isFailedBefore(unit, FAILED.matcher(file.getFileName().toString())))
                        .map(file -> directory.relativize(file).toString()).toArray(String[]::new);
            } catch (IOException e) {
                throw unwritable(e);
            }
        }
    }

    private static boolean isFailedBefore(int unit, Matcher name) {
        return name.matches() && Integer.parseInt(name.group(1)) < unit;
    }

    void keep(UnitResult result) {
        try {
            for (var file : result.files().entrySet()) {
                write(directory.resolve(file.getKey()), file.getValue());
            }
            write(done(result.unit()), "");
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** A driver may be killed at any time: a file is there whole, or not at all. */
    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Path part = file.resolveSibling(file.getFileName() + ".part");
        synchronized (LOCK) {
            Files.writeString(part, text);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private UncheckedIOException unwritable(IOException e) {
        return new UncheckedIOException("[" + directory
                + "]: expected a writable directory for the results; check the path and its permissions", e);
    }
}
