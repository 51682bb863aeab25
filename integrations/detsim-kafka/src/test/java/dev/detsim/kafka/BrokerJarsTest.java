package dev.detsim.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerJarsTest {
    @Test
    void aUserWithoutANameGetsNoCacheInTheProject(@TempDir Path home) throws IOException {
        assertThat(BrokerJars.cacheDirectory(Map.of("HOME", home.toString()), "?"))
                .isEqualTo(home.resolve(".cache/detsim"));
        assertThatThrownBy(() -> BrokerJars.cacheDirectory(Map.of(), "?"))
                .hasMessageContaining("home directory is [?]");
    }

    /** The agent reads from the directory's layout whether jars are the project's own, and whether they are under test. */
    @Test
    void theJarsAreNeitherOwnCodeNorUnderTest(@TempDir Path cache) throws IOException {
        Path allJars = BrokerJars.unpack(cache)[1];

        assertThat(allJars.resolveSibling("detsim-not-under-test")).exists();
        assertThat(allJars.resolveSibling("../classes")).doesNotExist();
    }
}
