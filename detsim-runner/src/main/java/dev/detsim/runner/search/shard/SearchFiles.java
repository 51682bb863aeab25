package dev.detsim.runner.search.shard;

import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.jvm.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The files in which shards store their parts of a search. They are text, which every job scheduler can copy.
 *
 * @param tests a text that identifies the tests of the search among those of a build
 * @param sweep the options and the code, which all shards and the merge step must have in common
 * @param own   the shard of this job; empty in the merge step
 */
public record SearchFiles(Path directory, int count, String tests, SweepName sweep, Optional<Unit> own) {
    /**
     * What one shard has done.
     *
     * @param name     a text that is equal for all shards that have run the same search
     * @param failures the number of its failing runs
     * @param counted  the names of the counters that were positive in one of its runs
     * @param known    the number of its runs with each known failure
     */
    public record Part(String name, Record results, int failures, Coverage coverage, Set<String> counted,
            Map<KnownFailure, Long> known) {
    }

    private record Stored(SweepName sweep, Part part) {
    }

    private String stem(Check check, int shard) {
        return "search-%s-%d-".formatted(FileNames.hash(check + tests), shard);
    }

    /** Stores the part of this job. A reader sees the whole file or none, and an attempt with other failures keeps its own file. */
    public void write(Part part) {
        String name = stem(part.coverage.check(), own.orElseThrow().index()) + part.failures + ".txt";
        try {
            Path partial = Files.createDirectories(directory).resolve(UUID.randomUUID() + ".part");
            Files.write(partial, Base64.getEncoder().encode(Codec.masked(new Stored(sweep, part))));
            Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a writable directory; check the path and its permissions"
                            .formatted(directory),
                    e);
        }
    }

    /** Returns the part of each shard, or throws if one is missing. Of several attempts, the one with the most failures counts. */
    public List<Part> read(Check check, String name) {
        var files = list();
        return IntStream.range(0, count).mapToObj(shard -> files.stream()
                .filter(file -> file.getFileName().toString().startsWith(stem(check, shard)))
                .map(file -> read(file, shard, name)).max(Comparator.comparingInt(Part::failures))
                .orElseThrow(() -> new IllegalArgumentException(
                        "detsim.results has no result of the search [%s] from shard [%2$d]: expected one from each of %3$d shards. Run shard %2$d again"
                                .formatted(check, shard, count))))
                .toList();
    }

    private List<Path> list() {
        try (var files = Files.isDirectory(directory) ? Files.list(directory) : Stream.<Path>empty()) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a readable directory; check the path and its permissions"
                            .formatted(directory),
                    e);
        }
    }

    private Part read(Path file, int shard, String name) {
        Stored stored;
        try {
            stored = Codec.stored(Base64.getMimeDecoder().decode(Files.readAllBytes(file)), Stored.class);
        } catch (IOException | ClassNotFoundException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "detsim.results: [%s] is damaged, or from another version of detsim (%s); delete the file and run shard %d again"
                            .formatted(file, e.getMessage(), shard),
                    e);
        }
        stored.sweep.checkAgainst(sweep, file);
        if (!stored.part.name.equals(name)) {
            throw new IllegalArgumentException(
                    "shard %d has run the search [%s]: expected [%s]. Delete [%s], and run all shards and the merge step with the same code and options"
                            .formatted(shard, stored.part.name, name, file));
        }
        return stored.part;
    }
}
