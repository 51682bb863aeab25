package dev.detsim.runner.finding;

import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.common.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of a baseline file. Instances are immutable. */
public final class Baseline {
    /** Stands for a build without a baseline. */
    public static final Baseline NONE = new Baseline(List.of());
    /** Bytes of heap that must be available for each byte of the file. */
    private static final int HEAP_PER_BYTE = 20;

    private final List<BaselineEntry> entries;
    /** The entries by their method, or by the hash of their test's name. */
    private final Map<String, List<BaselineEntry>> byName;

    private Baseline(List<BaselineEntry> entries) {
        this.entries = entries;
        byName = entries.stream().collect(Collectors
                .groupingBy(entry -> entry.nameHash().orElseGet(() -> BaselineEntry.printable(entry.method()))));
    }

    /** Reads a file. Each module of a build has its own working directory, so a relative path is also tried from the directories above it. */
    public static Baseline read(Path file) {
        Path found = Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve(file)).filter(Files::isRegularFile).findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        ("detsim.baseline [%s] is not a file: expected a list of known"
                                + " failures. Create an empty file, and detsim prints the lines to add")
                                .formatted(file)));
        try {
            checkSize(found);
            return parse(EditedText.read(found), found);
        } catch (IOException e) {
            throw new UncheckedIOException("detsim.baseline [" + found + "] cannot be read: " + e, e);
        }
    }

    private static void checkSize(Path file) throws IOException {
        long most = Runtime.getRuntime().maxMemory() / HEAP_PER_BYTE;
        if (Files.size(file) > most) {
            throw new IllegalArgumentException(
                    ("detsim.baseline [%s] has %d MB: expected at most %d MB with this JVM's heap. Check that"
                            + " this is the right file, or raise the test JVM's -Xmx")
                            .formatted(file, Files.size(file) >> 20, most >> 20));
        }
    }

    static Baseline parse(String text, Path file) {
        var entries = new LinkedHashSet<BaselineEntry>();
        var lines = text.lines().map(String::strip).iterator();
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            var entry = BaselineEntry.parse(line);
            if (entry.isEmpty()) {
                throw new IllegalArgumentException(
                        ("line %s of detsim.baseline [%s] is [%s]: expected a test and its failure, as in"
                                + " com.example.StockTest.sells :: java.lang.AssertionError. Only a comment that begins with # may follow. Correct the line or remove it")
                                .formatted(number, file, EditedText.excerpt(line)));
            }
            entries.add(entry.get());
        }
        return new Baseline(List.copyOf(entries));
    }

    /** Returns whether the build has a baseline file, which may be empty. */
    public boolean isGiven() {
        return this != NONE;
    }

    public List<BaselineEntry> entries() {
        return entries;
    }

    /** Returns the entries that name a test. */
    public List<BaselineEntry> entriesFor(String test) {
        return Stream.of(BaselineEntry.printable(BaselineEntry.method(test)), BaselineEntry.hashOf(test))
                .flatMap(key -> byName.getOrDefault(key, List.of()).stream()).filter(entry -> entry.isFor(test))
                .toList();
    }

    /** Returns a copy without some entries. */
    public Baseline without(Predicate<BaselineEntry> unwanted) {
        return this == NONE ? this : new Baseline(entries.stream().filter(unwanted.negate()).toList());
    }

    /** Returns a text that is equal for baselines with the same entries. */
    public String digest() {
        return entries.isEmpty() ? "none"
                : FileNames.hash(entries.stream().map(BaselineEntry::toString).sorted().toList().toString());
    }
}
