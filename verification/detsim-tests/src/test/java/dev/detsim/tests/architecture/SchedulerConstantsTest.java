package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scheduler and the shrinker stay small enough to change. A new constant has to replace an old one. */
class SchedulerConstantsTest {
    private static final Path SCHEDULER = Repository.ROOT.resolve("detsim-core/src/main/java/dev/detsim/core/schedule");
    private static final Path CPU_TIME = SCHEDULER.resolve("CpuTime.java");

    private static long constants(Path source) {
        return Repository.text(source).lines().filter(line -> line.matches(".*\\bstatic final .* [A-Z_]+ =.*")).count();
    }

    @Test
    void shrinkingHasAtMostTenConstants() throws IOException {
        var runner = Repository.ROOT.resolve("detsim-runner/src/main/java/dev/detsim/runner");
        try (var passes = Files.list(runner.resolve("shrink"))) {
            var sources = Stream.concat(passes, Stream.of("ShrinkingTime", "EpisodeSkipper")
                    .map(name -> runner.resolve("failure/" + name + ".java")));
            assertThat(sources.mapToLong(SchedulerConstantsTest::constants).sum()).isBetween(1L, 10L);
        }
    }

    @Test
    void cpuTimeHasAtMostEightConstants() {
        assertThat(constants(CPU_TIME)).isBetween(1L, 8L);
    }

    @Test
    void theRestOfTheSchedulerHasAtMostForty() throws IOException {
        try (var sources = Files.list(SCHEDULER)) {
            assertThat(sources.filter(source -> !source.equals(CPU_TIME)).mapToLong(SchedulerConstantsTest::constants)
                    .sum()).isBetween(1L, 40L);
        }
    }
}
