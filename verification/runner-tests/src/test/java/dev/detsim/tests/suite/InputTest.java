package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A server of a test that runs until somebody types something goes on until the end, as it does where Maven runs it. */
class InputTest {
    /** No test by its name. */
    static class Server {
        @Test
        void runsUntilSomebodyTypes() throws InterruptedException {
            var typed = new CountDownLatch(1);
            Thread.startVirtualThread(() -> {
                try {
                    System.in.read();
                    typed.countDown();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            assertFalse(typed.await(1, TimeUnit.MINUTES));
        }
    }

    @Test
    void nobodyTypes() {
        assertThat(Run.of(Map.of("detsim.all", "true", "detsim.seeds", "3", "detsim.races", "off"),
                List.of(selectClass(Server.class))).failures()).isEmpty();
    }
}
