package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.launch.TestHost;
import dev.detsim.tests.junit.Samples;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.opentest4j.TestAbortedException;

/** An interrupt of the build's thread never turns a simulation into an aborted test, which would not fail the build. */
class InterruptFlagTest {
    private static final String INTERRUPTED = "was interrupted during a sweep";
    private final Bench bench = new Bench();

    @AfterEach
    void clearTheFlag() {
        Thread.interrupted();
    }

    @Test
    void aLeftoverFlagStopsNoSeedAndIsPreserved() {
        Thread.currentThread().interrupt();
        var tests = bench.run(Platform.method(Samples.Outcomes.class, "passes")).testEvents();

        assertThat(Thread.interrupted()).isTrue();
        tests.assertStatistics(stats -> stats.succeeded(1));
        assertThat(bench.seeds()).hasSize(20);
    }

    @Test
    void anInterruptDuringASweepFailsOnlyThatTest() {
        var build = Thread.currentThread();
        bench.parameters.put("detsim.seeds", "100");
        bench.runner = (options, body) -> {
            if (bench.worlds.runs.isEmpty()) {
                build.interrupt();
            }
            return bench.worlds.run(options, body);
        };
        var tests = bench.run(Platform.method(Samples.Outcomes.class, "passes"),
                Platform.method(Samples.Outcomes.class, "chosen")).testEvents();

        tests.assertStatistics(stats -> stats.succeeded(1).aborted(0));
        assertThat(tests.failed().list()).singleElement().asString().contains(INTERRUPTED);
    }

    /** A child JVM reports a canceled sweep as aborted, and a canceled shard as passed. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSweepThatAnInterruptCanceledInAnotherJvmFails(boolean aborts) {
        var tests = EngineTestKit.engine(new DetsimEngine((_, _, _) -> new CanceledHost(aborts)))
                .selectors(Platform.method(Samples.Outcomes.class, "passes")).execute().testEvents();

        assertThat(tests.failed().list()).singleElement().asString().contains(INTERRUPTED);
    }

    private record CanceledHost(boolean aborts) implements TestHost {
        @Override
        public List<Case> cases(String test) {
            return List.of();
        }

        @Override
        public List<String> run(Case test, BooleanSupplier isCanceled) {
            Thread.currentThread().interrupt();
            if (aborts) {
                throw new TestAbortedException("canceled");
            }
            return List.of();
        }

        @Override
        public void close() {
        }
    }
}
