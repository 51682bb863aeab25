package dev.detsim.runner.search.shard;

import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The directory in which the units of a sweep leave their results, with a folder for each test. A file appears there whole, under a name that
 * says what is in it: the same unit with the same results has the same file, whoever ran it, and however often.
 */
public final class Results {
    private static final Pattern NAME = Pattern.compile("unit-(\\d+)-(\\d+)-failed-[0-9a-f]{16}\\.txt");
    private static final String DATE = "date.txt";

    private final Path all;
    private final Path own;

    /** Those of a test in this directory. */
    public Results(String directory, Subject test) {
        all = Path.of(directory).toAbsolutePath();
        own = all.resolve(FileNames.of(test));
    }

    /**
     * The results of one run of a unit.
     *
     * @param unit   its index
     * @param failed how many seeds have failed in it
     * @param path   the file
     */
    record Entry(int unit, int failed, Path path) {
        static Entry of(Path path) {
            var name = NAME.matcher(path.getFileName().toString());
            if (!name.matches()) {
                throw new IllegalArgumentException(path.toString());
            }
            return new Entry(Integer.parseInt(name.group(1)), Integer.parseInt(name.group(2)), path);
        }
    }

    static String name(int unit, int failed, String digest) {
        return "unit-%d-%d-failed-%s.txt".formatted(unit, failed, digest);
    }

    Path folder() {
        try {
            return Files.createDirectories(own);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a writable directory; check the path and its permissions"
                            .formatted(all),
                    e);
        }
    }

    /** Appends an event to the file of its shard. */
    public void add(ShardEvent event) {
        var file = all.resolve("shard-" + event.shard() + ".jsonl");
        try {
            Files.writeString(file, Json.line(event) + "\n", StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results: cannot write to [%s]; check its permissions and the free disk space"
                            .formatted(file),
                    e);
        }
    }

    /** What is there, in the order of the units. */
    List<Entry> entries() {
        if (!Files.isDirectory(own)) {
            return List.of();
        }
        try (var files = Files.list(own)) {
            return files.filter(file -> NAME.matcher(file.getFileName().toString()).matches()).map(Entry::of)
                    .sorted(Comparator.comparingInt(Entry::unit).thenComparing(entry -> entry.path().toString()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a readable directory; check the path and its permissions"
                            .formatted(all),
                    e);
        }
    }

    /** How many seeds have failed in the units before this one, as far as they are done. */
    public int failedBefore(Unit unit) {
        var failed = new TreeMap<Integer, Integer>();
        entries().stream().filter(entry -> entry.unit < unit.index())
                .forEach(entry -> failed.put(entry.unit, entry.failed));
        return failed.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** The date of the sweep: that of the unit which has asked first. Where units share no directory, each has its own. */
    public static Instant date(String directory, Instant now) {
        return SweepDate.in(Path.of(directory).toAbsolutePath().resolve(DATE), now, Files::createLink);
    }
}
