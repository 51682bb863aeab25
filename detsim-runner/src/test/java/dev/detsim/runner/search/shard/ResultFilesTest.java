package dev.detsim.runner.search.shard;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Leftover;
import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.session.EarlierReport;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.RandomAccessFile;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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
    void theFaultSearchOfAnEarlierVersionIsRefusedWithAdvice(@TempDir Path shared) throws IOException {
        var files = new SearchFiles(shared, 1, "test", new SweepName("sweep", "classes", FIRST),
                Optional.of(new Unit(0, 1)));
        var coverage = new Coverage(Check.FAULTS, StopReason.COMPLETE, 1, Optional.empty());
        Stream.of(0, 2, 1).forEach(failures -> files
                .write(new SearchFiles.Part("1 case", coverage, failures, coverage, Set.of(), Map.of())));
        assertThat(files.read(Check.FAULTS, "1 case")).map(SearchFiles.Part::failures).containsExactly(2);
        assertThatThrownBy(() -> files.read(Check.FAULTS, "2 cases")).hasMessageContainingAll("[1 case]",
                "expected [2 cases]");
        assertThatThrownBy(() -> files.read(Check.CALL_SITES, "1 case")).hasMessageContaining("Run shard 0 again");

        try (var stored = Files.list(shared)) {
            Path file = Files.writeString(stored.findFirst().orElseThrow(),
                    Files.readString(Path.of("src/test/resources/older-fault-search.txt")).replace("search ", ""));
            assertThatThrownBy(() -> files.read(Check.FAULTS, "1 case")).hasMessageContainingAll(file.toString(),
                    "another version of detsim", "run shard 0 again");
        }
    }

    /** The components that a {@link RunResult} had in an earlier version. */
    private record WithFewerComponents(long seed, Optional<Throwable> failure, long steps, long nanos, long hash,
            Recording recording, SortedMap<String, Long> counters, List<Leftover> leftovers, List<Race> races,
            Map<String, RunResult.Verdict> tests) {
    }

    private record WithOtherComponents(String seed) {
    }

    static Stream<Record> resultsOfOtherVersions() {
        return Stream.of(new WithOtherComponents("7"), new WithFewerComponents(7, Optional.of(new AssertionError()), 1,
                1, 1, Recording.NONE, new TreeMap<>(), List.of(), List.of(), Map.of()));
    }

    @ParameterizedTest
    @MethodSource("resultsOfOtherVersions")
    void aResultOfAnotherVersionIsRefusedWithAdvice(Record result) throws IOException {
        String renamed = new String(Codec.encoded(result), ISO_8859_1).replace(serialized(result.getClass()),
                serialized(RunResult.class));
        String line =
                "whole 7 %s %s%n".formatted(FIRST, Base64.getEncoder().encodeToString(renamed.getBytes(ISO_8859_1)));
        Path file = Files.writeString(directory.resolve("shard.txt"),
                new SweepName("sweep", "jdk", FIRST).text() + line + new Ending(Map.of(), FIRST, FIRST, 1).text());

        assertThatThrownBy(() -> UnitFile.read(file, _ -> FIRST).forEachFailure(_ -> {})).hasMessageContainingAll(
                file.toString(), "the record [dev.detsim.RunResult] has other components",
                "all shards and the merge step need the same version", "run its shard again");
    }

    /** Returns a short name as the JDK serializes it, after its length. */
    private static String serialized(Class<?> type) {
        return (char) type.getName().length() + type.getName();
    }

    @Test
    void shardsOfAnotherReleaseAreRefusedWithAdvice() {
        var older = new SweepName("sweep", "detsim:0.1.0/jdk:25", FIRST);

        assertThatThrownBy(() -> older.checkAgainst(new SweepName("sweep", "detsim:0.2.0/jdk:25", FIRST), directory))
                .hasMessageContainingAll("[detsim:0.1.0/", "[detsim:0.2.0/",
                        "the same JDK, classes and version of detsim");
    }

    @Test
    void aShardNumberThatCountsFromOneIsExplained() {
        assertThatThrownBy(() -> new Unit(2, 2)).hasMessageContaining("array indexes that begin at 0");
    }
}
