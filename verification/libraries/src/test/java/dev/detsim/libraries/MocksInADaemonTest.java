package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.DaemonProcesses;
import dev.detsim.tests.jvm.ProcessResult;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Mocks of the project's types work in a daemon, and no later build meets them. */
@Tag("slow")
class MocksInADaemonTest {
    private static final String HASH = "seed 0 passed: (.*)";

    @Test
    void theNextBuildGetsAJvmOfItsOwnAndTheSameRun(@TempDir Path directory) throws Exception {
        var build = AnotherJvm.of(Sample.class).options("-Ddetsim.date=2028-02-29")
                .environment(Map.of("CI", "false", "XDG_RUNTIME_DIR", directory.toString()));
        try {
            String first = build.run().output();
            String second = build.run().output();

            assertThat(first).contains("started the daemon");
            assertThat(second).contains("run without a daemon");
            assertThat(ProcessResult.found(HASH, first)).isEqualTo(ProcessResult.found(HASH, second));
        } finally {
            DaemonProcesses.endAll(directory);
        }
    }

    static class Sample {
        interface Prices {
            int of(String item);
        }

        static final class Stock {
            int size() {
                return 0;
            }
        }

        public static void main(String[] arguments) {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(Sample.class)).build());
        }

        @Simulation(seed = 0)
        @SuppressWarnings("DirectInvocationOnMock") // The mocks themselves are under test.
        void mocks() {
            var prices = mock(Prices.class);
            var stock = mock(Stock.class);
            when(prices.of("tea")).thenReturn(3);
            when(stock.size()).thenReturn(4);

            assertThat(prices.of("tea") * stock.size()).isEqualTo(12);
        }
    }
}
