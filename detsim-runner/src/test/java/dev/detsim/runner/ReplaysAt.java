package dev.detsim.runner;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Replays;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Gives every seed the same path, and writes no script. */
public record ReplaysAt(Path base) implements Replays {
    @Override
    public Optional<Path> leave(Subject test, long seed, List<String> settings) {
        return Optional.empty();
    }

    @Override
    public Optional<Path> path(Subject test, long seed) {
        return Optional.of(base);
    }
}
