package dev.detsim.runner.jvm.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonLimitsTest {
    @Test
    void theWaitForABuildEndsAtItsTimeoutOrWhenTheSocketIsDeleted(@TempDir Path directory) throws IOException {
        var socket = directory.resolve("socket");
        try (var listener = new DaemonListener(socket)) {
            assertThat(listener.accept(Duration.ZERO)).isEmpty();
            Files.delete(socket);
            assertThat(listener.accept(Duration.ofDays(1))).isEmpty();
        }
    }

    @Test
    void aDaemonMayKeepATwelfthOfTheMemory() {
        assertThat(DaemonMain.isTooMuch(1L << 30, 12L << 30)).isFalse();
        assertThat(DaemonMain.isTooMuch((1L << 30) + 1, 12L << 30)).isTrue();
    }
}
