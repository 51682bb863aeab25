package dev.detsim.runner.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.core.plan.EditedText;
import dev.detsim.runner.fix.EarlierReport;
import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.report.ReportFile;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.RandomAccessFile;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that come from other machines, or that are not what their names say. */
class ResultFilesTest {
    private static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");
    @TempDir
    private Path directory;

    @Test
    void theFirstDateCountsOnAFileSystemWithoutHardLinks() {
        Path file = directory.resolve("date.txt");
        SweepDate.Links none = (link, _) -> {
            throw new FileSystemException(link.toString(), null, "Operation not supported");
        };

        assertThat(SweepDate.in(file, FIRST, none)).isEqualTo(FIRST);
        assertThat(SweepDate.in(file, FIRST.plusSeconds(1), none)).isEqualTo(FIRST);
        assertThat(directory.toFile().list()).containsExactly("date.txt");
    }

    @Test
    void anEmptyDateIsNamed() throws IOException {
        Path file = Files.setLastModifiedTime(Files.createFile(directory.resolve("date.txt")), FileTime.from(FIRST));

        assertThatThrownBy(() -> Results.date(directory.toString(), FIRST))
                .hasMessageContaining("[" + file + "] holds []: expected a date");
    }

    private Path zeros(int megabytes) throws IOException {
        Path file = directory.resolve("large.txt");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength((long) megabytes << 20);
        }
        return file;
    }

    @Test
    void aPlanOrReportBeyondTheLimitIsNamedAndKept() throws IOException {
        Path file = zeros(206);
        String message = "[" + file + "] has 206 MB: expected a plan or report of at most 128 MB";

        assertThatThrownBy(() -> EditedText.read(file)).hasMessageContaining(message);
        assertThatThrownBy(() -> new EarlierReport(file.toString(), "")).hasMessageContaining(message);
        assertThatThrownBy(() -> new ReportFile(file.toString(), Optional.empty()).add(List.of()))
                .hasMessageContaining(message);
        assertThat(file).hasSize(206L << 20);
    }

    @Test
    void aResultFileWithAnEndlessLineIsNamed() throws IOException {
        Path file = zeros(400);

        assertThatThrownBy(() -> UnitFile.read(file, _ -> FIRST)).hasMessageContainingAll(file.toString(),
                "longer than the limit of 32 MB");
    }

    @Test
    void aStoredResultHoldsOnlyTheClassesOfResults() throws Exception {
        var failed = Simulator.seed(0).result(_ -> {
            throw new IllegalStateException("expected");
        });

        assertThat(Codec.storedResult(Codec.encoded(failed)).isSameAs(failed)).isTrue();
        assertThatThrownBy(() -> Codec.storedResult(Codec.encoded(List.of(new PriorityQueue<String>()))))
                .isInstanceOf(InvalidClassException.class)
                .hasMessageContaining("[java.util.PriorityQueue] is not allowed");
        assertThatThrownBy(() -> Codec.storedResult(Codec.encoded("text"))).hasMessage("it is no result");
    }

    /** That version enumerated fewer faults, so its part of a search must not be merged as if it were complete. */
    @Test
    void theFaultSearchOfAnEarlierVersionIsRefusedWithAdvice() {
        Path file = Path.of("src/test/resources/older-fault-search.txt");

        assertThatThrownBy(() -> UnitFile.read(file, _ -> FIRST)).hasMessageContainingAll(file.toString(),
                "not written by this version of detsim", "run its shard again");
    }

    @Test
    void aShardNumberThatCountsFromOneIsExplained() {
        assertThatThrownBy(() -> new Unit(2, 2)).hasMessageContaining("array indexes that begin at 0");
    }
}
