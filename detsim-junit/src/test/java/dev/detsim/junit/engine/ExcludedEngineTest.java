package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.EngineFilter.excludeEngines;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import dev.detsim.tests.junit.Samples;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.Filter;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Simulations never vanish from a test run: they run, fail it, or are skipped on purpose and counted. */
class ExcludedEngineTest {
    private static final String EXCLUDED = "the test engine [detsim] is excluded";
    private static final String SKIPPED = "detsim: skipped 6 simulations, because detsim.skip is set";

    static Stream<EngineFilter> filters() {
        return Stream.of(includeEngines("junit-jupiter"), includeEngines("jqwik"), excludeEngines("detsim"));
    }

    private static LauncherDiscoveryRequestBuilder request(Filter<?>... filters) {
        return LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Samples.Outcomes.class))
                .filters(filters);
    }

    @ParameterizedTest
    @MethodSource("filters")
    void anEngineFilterFailsTheRun(EngineFilter filter) {
        assertThatThrownBy(() -> LauncherFactory.create().execute(request(filter).build()))
                .hasMessageContainingAll(EXCLUDED, Samples.Outcomes.class.getName(), "detsim.skip=true");
    }

    @Test
    void aLauncherWithoutTheEngineFailsTheRun() {
        var config = LauncherConfig.builder().enableTestEngineAutoRegistration(false)
                .addTestEngines(new JupiterTestEngine()).build();

        assertThatThrownBy(() -> LauncherFactory.create(config).execute(request().build()))
                .hasMessageContaining(EXCLUDED);
    }

    @Test
    void simulationsThatAreNotSelectedNeedNoEngine() {
        var request = request(excludeEngines("detsim"), TagFilter.excludeTags("slow")).build();

        assertThat(LauncherFactory.create().discover(request).containsTests()).isFalse();
    }

    @Test
    void theSwitchCountsEachSimulationOnceIfTheEngineIsExcluded() {
        var request = request(excludeEngines("detsim")).configurationParameter("detsim.skip", "true").build();

        assertThat(printed(() -> {
            try (var session = LauncherFactory.openSession()) {
                session.getLauncher().discover(request);
                session.getLauncher().execute(request);
            }
        })).containsOnlyOnce(SKIPPED);
    }

    @ParameterizedTest
    @CsvSource({"detsim.skip, true", "detsim.skip, YES", "DETSIM_SKIP, 1"})
    void theSwitchReportsSimulationsAsSkipped(String name, String value) {
        var bench = new Bench();
        bench.parameters.put(name, value);

        assertThat(printed(() -> bench.run(selectClass(Samples.Outcomes.class)).testEvents()
                .assertStatistics(tests -> tests.skipped(6).started(0)))).contains(SKIPPED);
        assertThat(bench.seeds()).isEmpty();
    }

    @Test
    void aCanceledRunCountsOnlyTheSimulationsThatItReached() {
        var token = CancellationToken.create();
        var cancelsAtFirstSkip = new TestExecutionListener() {
            @Override
            public void executionSkipped(TestIdentifier test, String reason) {
                token.cancel();
            }
        };
        var request = request(includeEngines("detsim")).selectors(selectClass(Samples.Child.class))
                .configurationParameter("detsim.skip", "true").forExecution().cancellationToken(token)
                .listeners(cancelsAtFirstSkip).build();

        assertThat(printed(() -> LauncherFactory.create().execute(request))).contains(SKIPPED);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "ture, 1"})
    void anyOtherValueSkipsNothing(String value, int failures) {
        var bench = new Bench();
        bench.parameters.put("detsim.skip", value);

        bench.run(Platform.method(Samples.Outcomes.class, "passes")).testEvents()
                .assertStatistics(tests -> tests.started(1).failed(failures));
    }

    private static List<String> printed(Runnable task) {
        var before = System.err;
        var text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            task.run();
        } finally {
            System.setErr(before);
        }
        return text.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
