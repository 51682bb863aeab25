package dev.detsim.runner.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
    @TempDir
    private Path root;

    @Test
    void aReaderKeepsTheWholeOldText() throws IOException {
        var file = WholeFile.write(root.resolve("a.plan"), "old");
        try (var reader = Files.newBufferedReader(file)) {
            assertThat(WholeFile.write(file, "new")).hasContent("new");
            assertThat(reader.readLine()).isEqualTo("old");
        }
    }

    @Test
    void aFailedWriteLeavesNoPart() throws IOException {
        var taken = Files.createDirectories(root.resolve("a.plan/child")).resolve("..").normalize();

        assertThatIOException().isThrownBy(() -> WholeFile.write(taken, "text"));
        assertThat(root.toFile().list()).containsExactly("a.plan");
    }
}
