package dev.detsim.tests.jupiter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.Simulation;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Simulations have the temporary directories that Jupiter's tests have. */
class TempDirTest extends TestWithFolder {
    @TempDir
    private Path own;

    @BeforeEach
    void write() throws IOException {
        assertThat(own).isEmptyDirectory();
        Files.writeString(own.resolve("note"), "mine");
    }

    @Simulation(seeds = 3)
    void eachSeedHasNewOnes() {
        assertThat(own.resolve("note")).hasContent("mine");
        assertThat(inherited).isEmptyDirectory().isNotEqualTo(own.toFile());
    }
}

/** Has a folder for its subclasses. */
class TestWithFolder {
    @TempDir
    File inherited;
}
