package dev.detsim.runner.handling;

import dev.detsim.runner.jvm.Codec;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.sweep.FileNames;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * The files in which shards store their parts of one search.
 *
 * @param search a text that identifies the search among those of a build
 * @param name   the options and the code, which all shards and the merge step must have in common
 */
public record ShardFiles(Mode.Sharding sharding, String search, String name) {
    private record Stored(String name, HandlingResults results) {
    }

    private Path fileOf(int shard) {
        return sharding.directory().resolve("error-handling-%s-%d.bin".formatted(FileNames.hash(search), shard));
    }

    /** Stores the results of a shard. A reader sees the whole file or none. */
    public void write(int shard, HandlingResults results) {
        try {
            Path part = Files.createDirectories(sharding.directory()).resolve(UUID.randomUUID() + ".part");
            Files.move(Files.write(part, Codec.masked(new Stored(name, results))), fileOf(shard),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.results [%s]: expected a writable directory; check the path and its permissions"
                            .formatted(sharding.directory()),
                    e);
        }
    }

    /** Returns the results of all shards, or throws if one is missing. */
    public HandlingResults read() {
        return IntStream.range(0, sharding.count()).mapToObj(this::read).reduce(HandlingResults::plus).orElseThrow();
    }

    private HandlingResults read(int shard) {
        String problem;
        try {
            Stored stored = Codec.stored(Files.readAllBytes(fileOf(shard)), Stored.class);
            if (stored.name.equals(name)) {
                return stored.results;
            }
            problem = "has run [%s], and not [%s]".formatted(stored.name, name);
        } catch (NoSuchFileException e) {
            problem = "has no results in [" + sharding.directory() + "]";
        } catch (IOException | ClassNotFoundException e) {
            problem = "has an unreadable file [" + fileOf(shard) + "]: " + e;
        }
        throw new IllegalArgumentException(
                ("the search of error handling in shard %d %s: expected all shards to have run with the"
                        + " tests, the options and the version of this merge step. Run that shard again")
                        .formatted(shard, problem));
    }
}
