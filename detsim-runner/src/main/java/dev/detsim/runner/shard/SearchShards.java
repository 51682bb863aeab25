package dev.detsim.runner.shard;

import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.search.FaultResults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.IntStream;

/** The results of a fault search in the directory of a sharded sweep. Each shard writes one file. */
public record SearchShards(Results directory, int count) {
    /** The file of one shard. Its {@code search} is the same for all shards that have run the same search. */
    private record Stored(String search, FaultResults results) {
    }

    /** Stores the results of a shard. The file appears whole, and replaces that of an earlier attempt. */
    public void write(int shard, String search, FaultResults results) {
        try {
            var part = Files.createTempFile(directory.folder(), "search", ".part");
            Files.write(part, Codec.encoded(new Stored(search, results)));
            Files.move(part, file(shard), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results: cannot write [%s]; check its permissions and the free disk space"
                            .formatted(file(shard)),
                    e);
        }
    }

    /**
     * Returns the sum of the results of all shards.
     *
     * @throws IllegalArgumentException if a shard is missing, or has run another search
     */
    public FaultResults read(String search) {
        return IntStream.range(0, count).mapToObj(shard -> read(shard, search)).reduce(FaultResults.NONE,
                FaultResults::plus);
    }

    private FaultResults read(int shard, String search) {
        try {
            var stored = Codec.stored(Files.readAllBytes(file(shard)), Stored.class);
            if (!stored.search().equals(search)) {
                throw new IllegalArgumentException(
                        ("shard %d has run the fault search [%s]: expected [%s]. Run all shards and the merge step with"
                                + " the same code and options").formatted(shard, stored.search(), search));
            }
            return stored.results();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "detsim.results has no readable result of the fault search in [%s]: expected one from each of %d shards. Run shard %d again"
                            .formatted(file(shard), count, shard),
                    e);
        }
    }

    private Path file(int shard) {
        return directory.folder().resolve("search-" + shard + ".bin");
    }
}
