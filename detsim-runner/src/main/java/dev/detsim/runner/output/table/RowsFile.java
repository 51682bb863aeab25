package dev.detsim.runner.output.table;

import dev.detsim.runner.common.exchange.SummaryRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

/**
 * The file through which one test run hands its rows to the Maven plugin. Until the run ends, the file has the rows so far. A second
 * file has the time of the latest output.
 */
public final class RowsFile {
    private static final String UNFINISHED = ".part";
    private static final String FINISHED = ".txt";
    private static final String OUTPUT = "output";

    private final Path part;

    private RowsFile(Path part) {
        this.part = part;
    }

    private interface Access {
        void run() throws IOException;
    }

    /** Creates the file; empty unless the plugin has asked for it in the system properties. */
    public static Optional<RowsFile> create(Properties system) {
        return Optional.ofNullable(system.getProperty(SummaryRow.DIRECTORY)).map(Path::of).map(RowsFile::create);
    }

    /** Creates the file in a directory. */
    public static RowsFile create(Path directory) {
        var file = new RowsFile(directory.resolve("rows-" + UUID.randomUUID() + UNFINISHED));
        file.access(() -> Files.createFile(Files.createDirectories(directory).resolve(file.part.getFileName())));
        return file;
    }

    /** Replaces the rows so far. */
    public void saveSoFar(List<SummaryRow> rows) {
        Path next = sibling(".new");
        access(() -> Files.move(Files.write(next, rows.stream().map(SummaryRow::line).toList()), part,
                StandardCopyOption.ATOMIC_MOVE));
    }

    /** Notes that the run has printed something. */
    public void touch() {
        access(() -> Files.write(part.resolveSibling(OUTPUT), new byte[1]));
    }

    /** Returns the time since any test run in a directory has printed something; empty if none has. */
    public static Optional<Duration> silence(Path directory) {
        return Optional.of(directory.resolve(OUTPUT).toFile().lastModified()).filter(time -> time > 0)
                .map(time -> Duration.ofMillis(System.currentTimeMillis() - time));
    }

    /** Saves the final rows. */
    public void finish(List<SummaryRow> rows) {
        saveSoFar(rows);
        access(() -> Files.move(part, sibling(FINISHED), StandardCopyOption.ATOMIC_MOVE));
    }

    private Path sibling(String suffix) {
        return part.resolveSibling(part.getFileName().toString().replace(UNFINISHED, suffix));
    }

    private void access(Access action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "[" + part.getParent() + "]: expected a writable directory for the closing table", e);
        }
    }

    /** Returns whether a file has the final rows of a test run. */
    public static boolean isFinished(Path file) {
        return file.toString().endsWith(FINISHED);
    }

    /** Reads the rows of all test runs in a directory, including those that have not ended. */
    public static List<SummaryRow> load(Path directory) throws IOException {
        var rows = new ArrayList<SummaryRow>();
        try (var files = Files.newDirectoryStream(directory, "*{" + FINISHED + "," + UNFINISHED + "}")) {
            for (Path file : files) {
                Files.readAllLines(file).forEach(line -> rows.add(SummaryRow.parse(line)));
            }
        }
        return rows;
    }
}
