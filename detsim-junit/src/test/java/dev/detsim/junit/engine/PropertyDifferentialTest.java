package dev.detsim.junit.engine;

import static dev.detsim.tests.junit.Observed.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.host.ReplayMain;
import dev.detsim.junit.host.SimulationHost;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.tests.composed.PropertyModes;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs each property with jqwik alone and as a simulation, and compares the results and the inputs. */
@Tag("slow")
class PropertyDifferentialTest {
    private final Map<String, String> parameters = new HashMap<>(Map.of("detsim.parallel", "1", "detsim.explain", "0",
            "detsim.races", "off", "jqwik.database", "", "jqwik.reporting.usejunitplatform", "true"));
    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private Class<?> type = PropertyModes.class;

    private record Outcome(Status status, Set<String> inputs) {
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            lastRow,                FAILED,
            fewerTriesThanRows,     SUCCESSFUL,
            rowOfWrongType,         FAILED,
            emptyTable,             FAILED,
            missingTable,           FAILED,
            moreCasesThanTries,     SUCCESSFUL,
            asManyCasesAsTries,     SUCCESSFUL,
            annotatedAndExhaustive, SUCCESSFUL,
            fixedSeed,              SUCCESSFUL,
            fixedSeed,              FAILED,     jqwik.seeds.whenfixed=FAIL
            edgeCasesFirst,         SUCCESSFUL,
            edgeCasesMixedIn,       FAILED,
            configuredNumber,       SUCCESSFUL, jqwik.edgecases.default=FIRST jqwik.tries.default=5
            anyNumber,              FAILED,     jqwik.generation.default=DATA_DRIVEN
            acceptsTwoDays,         SUCCESSFUL, jqwik.generation.default=EXHAUSTIVE jqwik.tries.default=2
            acceptsTwoDays,         FAILED,     jqwik.maxdiscardratio.default=1 jqwik.tries.default=7
            rejectsFiveForEach,     SUCCESSFUL,
            rejectsSixForEach,      FAILED,
            mayRejectSixForEach,    SUCCESSFUL,
            rejectsNearlyAll,       FAILED,
            rejectedExample,        ABORTED,
            uncoveredExample,       FAILED,
            covered,                SUCCESSFUL,
            uncovered,              FAILED,
            expectedFailure,        SUCCESSFUL,
            """)
    void aSimulationMeansWhatThePropertyMeansToJqwik(String property, Status expected, @Nullable String configuration) {
        Stream.ofNullable(configuration).flatMap(text -> Stream.of(text.split(" "))).map(pair -> pair.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], pair[1]));

        assertSameOutcome(property, expected);
        assertThat(printed()).doesNotContain("NOT ");
    }

    @Test
    void theClassCanSetTheModeAndTheLimit() {
        type = PropertyModes.WithDefaults.class;

        assertSameOutcome("acceptsTwoDays", Status.FAILED);
    }

    @Test
    void aRandomPropertyGetsASeedForEachTry() {
        parameters.put("jqwik.tries.default", "12");
        simulated("anyNumber");
        assertThat(EVENTS).hasSize(12);

        parameters.remove("jqwik.tries.default");
        simulated("alwaysFalse");
        assertThat(printed()).contains("ran 1 of 1,000 seeds");
    }

    @Test
    void anyBaseSeedRunsAllCases() {
        parameters.put("detsim.base", "-123456789");

        assertSameOutcome("asManyCasesAsTries", Status.SUCCESSFUL);
    }

    @Test
    void mergedShardsAreJudgedAsOneSweep(@TempDir Path results) {
        parameters.putAll(Map.of("detsim.results", results.toString(), "detsim.shards", "2"));
        for (var shard : new String[] {"0", "1"}) {
            parameters.put("detsim.shard", shard);
            assertThat(simulated("uncovered").status()).isEqualTo(Status.SUCCESSFUL);
        }
        parameters.put("detsim.shard", "merge");

        assertThat(simulated("uncovered").status()).isEqualTo(Status.FAILED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            fewerSeedsThanRows | 3 | 107 of the property's 110 inputs were NOT RUN
            moreCasesThanTries | 1 | 6 of the property's 7 inputs were NOT RUN
            edgeCasesFirst     | 2 | 7 of the property's 9 edge cases were NOT RUN
            uncovered          | 3 | Statistics.coverage was NOT CHECKED, because only 3 of 7 tries have run
            coveredByRecords   | 4 | Statistics.coverage was NOT CHECKED, because a value with the label [statistics]
            """)
    void whatASweepLeavesOutGetsAWarning(String property, String seeds, String warning) {
        parameters.put("detsim.seeds", seeds);

        assertThat(simulated(property).status()).isEqualTo(Status.SUCCESSFUL);
        assertThat(printed()).contains("detsim: warning: PropertyModes." + property + ": " + warning);
    }

    private void assertSameOutcome(String property, Status expected) {
        var plain = run(EngineTestKit.engine("jqwik"), property);

        assertThat(plain.status()).isEqualTo(expected);
        assertThat(simulated(property)).isEqualTo(plain);
    }

    private Outcome simulated(String property) {
        var real = ReplayMain.surroundings();
        var out = new PrintStream(console, true, StandardCharsets.UTF_8);
        SeedProcesses noJvms = (_, _) -> {
            throw new IllegalStateException("a replay in this JVM is faster");
        };
        var around = new Surroundings(real.runner(), noJvms, real.clocks(), new Surroundings.Console(out, out),
                Map.of(), real.system(), real.start(), real.replays());
        return run(EngineTestKit.engine(new DetsimEngine((given, _, _) -> new SimulationHost(given, around))),
                property);
    }

    private Outcome run(EngineTestKit.Builder engine, String property) {
        EVENTS.clear();
        var method = Stream.of(PropertyModes.class.getDeclaredMethods()).filter(one -> one.getName().equals(property))
                .findFirst().orElseThrow();
        var results = engine.configurationParameters(parameters)
                .selectors(DiscoverySelectors.selectMethod(type, method))
                .execute().testEvents().finished().map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .toList();
        assertThat(results).hasSize(1);
        return new Outcome(results.getFirst().getStatus(), EVENTS.stream().filter(event -> event.startsWith("input"))
                .map(event -> event.replace(" outside", "")).collect(Collectors.toSet()));
    }

    private String printed() {
        return console.toString(StandardCharsets.UTF_8);
    }
}
