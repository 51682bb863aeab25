package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class StatusConsoleTest {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final PrintStream target = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    @Test
    @Timeout(60)
    void workThatPrintsNothingGetsStatusLines() throws InterruptedException {
        var lines = new CountDownLatch(3);
        try (var console = new StatusConsole(target, Duration.ofMillis(1), lines::countDown);
                var _ = console.during(() -> "loading")) {
            lines.await();
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).hasSizeGreaterThanOrEqualTo(3)
                .containsOnly("detsim: loading");
    }

    @Test
    void aWarningAppearsOnce() {
        try (var console = new StatusConsole(target, Duration.ZERO, () -> {})) {
            console.dropRepeatedWarnings();
            console.println("detsim: A: passed\ndetsim: warning: one");
            console.println("detsim: A: passed\ndetsim: warning: one\ndetsim: warning: two");
            console.println("detsim: warning: two");
        }
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsExactly("detsim: A: passed",
                "detsim: warning: one", "detsim: A: passed", "detsim: warning: two");
    }
}
