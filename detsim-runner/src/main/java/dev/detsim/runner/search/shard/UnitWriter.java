package dev.detsim.runner.search.shard;

import dev.detsim.RunResult;
import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.runner.run.SweepResult;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.UUID;
import java.util.function.LongFunction;

/**
 * Writes the results of a unit to a file that gets its name when it is whole. A worker that dies leaves a part that nobody reads.
 */
public final class UnitWriter implements AutoCloseable {
    private final Results results;
    private final Unit unit;
    private final LongFunction<Instant> dates;
    private final RunLine.Writer lines = new RunLine.Writer();
    private final Path part;
    private final BufferedWriter out;
    private long digest;

    /** For the results of this unit; {@code dates} tells when the world of a seed begins. */
    public UnitWriter(Results results, Unit unit, SweepName name, LongFunction<Instant> dates) {
        this.results = results;
        this.unit = unit;
        this.dates = dates;
        try {
            part = results.folder().resolve("unit-%d-%s.part".formatted(unit.index(), UUID.randomUUID()));
            out = Files.newBufferedWriter(part);
            out.write(name.text());
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private UncheckedIOException cannotWrite(IOException e) {
        return new UncheckedIOException(
                "detsim.results: cannot write to [%s]; check its permissions and the free disk space"
                        .formatted(results.folder()),
                e);
    }

    /** Adds the result of the next seed. */
    public void write(RunResult result) {
        digest = Objects.hash(digest, result.seed(), result.steps(), result.passed()) + 31 * digest + result.hash();
        write(lines.of(result, dates.apply(result.seed())));
    }

    private void write(String text) {
        try {
            out.write(text);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    /** Ends the file, and gives it its name: all seeds have ended that had to. */
    public Path done(SweepResult result, Instant began, Instant ended) {
        result.all().lost().forEach(this::write);
        write(new Ending(AssertionPlaces.all(), began, ended, result.cost().cpuNanos()).text());
        var whole = results.folder()
                .resolve(Results.name(unit.index(), result.failures().size(), HexFormat.of().toHexDigits(digest)));
        try {
            out.close();
            return Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    /** Deletes what has not become whole. */
    @Override
    public void close() {
        try {
            out.close();
            Files.deleteIfExists(part);
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }
}
