package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
    private static final Instant START = Instant.parse("2026-12-24T09:30:15Z");
    @TempDir
    private Path directory;

    private Path file(String text, Instant changed) throws IOException {
        var file = Files.writeString(directory.resolve("plan.txt"), text);
        return Files.setLastModifiedTime(file, FileTime.from(changed));
    }

    @Test
    void whatWasWrittenSinceItBeganIsOfIt() throws IOException {
        var build = new Build(Optional.of(START));
        assertThat(build.hasWritten(file("seed 4", START))).isTrue();
        assertThat(build.hasWritten(file("seed 4", START.minusSeconds(1)))).isFalse();
        assertThat(build.hasWritten(file("", START))).isFalse();
        assertThat(build.hasWritten(directory.resolve("none"))).isFalse();
        assertThat(new Build(Optional.empty()).hasWritten(file("seed 4", START))).isFalse();
    }

    /** These tests are run by Maven, and otherwise nobody knows. */
    @Test
    void buildAroundBeganBeforeThisJvm() {
        var started = ProcessHandle.current().info().startInstant().orElseThrow();
        assertThat(Build.around().start()).matches(start -> start.isEmpty() || !start.get().isAfter(started));
    }
}
