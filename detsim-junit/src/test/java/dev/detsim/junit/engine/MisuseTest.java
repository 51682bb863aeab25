package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectNestedMethod;

import dev.detsim.junit.Golden;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.tests.junit.Misuses;
import dev.detsim.tests.junit.scan.ScannedSample;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;

/** What is refused, and in which words: all of them stand in one golden file. */
class MisuseTest {
    private final Bench bench = new Bench();

    @Test
    void everyMisuseIsAnErrorThatSaysWhatToDo() throws Exception {
        Golden.assertMatches("misuses.txt", everyMisuse());
    }

    private String everyMisuse() {
        var text = new StringBuilder();
        for (var type : misuses()) {
            text.append(type.getSimpleName()).append('\n');
            failures(selectClass(type)).forEach(message -> text.append("  FAILED: ").append(message).append('\n'));
        }
        return text.toString();
    }

    private List<String> failures(DiscoverySelector selector) {
        return bench.run(selector).testEvents().failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().getMessage()).toList();
    }

    /** Sound simulations beside each kind of mistake. */
    static class Mixed extends MixedBase {
        @Simulation(seeds = 1)
        void sound() {
            // passes
        }

        @Simulation(seeds = 0)
        void annotated() {
            // is never run
        }

        @Simulation
        static void misplaced() {
            // is never run
        }
    }

    abstract static class MixedBase {
        class Inherited extends MixedBase {
            @Simulation
            void inner() {
                // is never run
            }
        }
    }

    @Test
    void aMisuseFailsOnlyItsOwnSimulation(@TempDir Path directory) {
        var report = directory.resolve("report.json");
        bench.parameters.put("detsim.report", report.toString());
        var selectors = new DiscoverySelector[] {selectClass(Mixed.class), selectClass(Misuses.Result.class),
            selectClass(ScannedSample.class)};
        assertThat(bench.issues(selectors)).isEmpty();
        bench.run(selectors).testEvents().assertStatistics(tests -> tests.succeeded(2).failed(4));
        assertThat(report).content().contains("seeds is [0]", "returns [int]");
    }

    private static List<? extends Class<?>> misuses() {
        return Stream.of(Misuses.class.getDeclaredClasses())
                .sorted((one, other) -> one.getName().compareTo(other.getName())).toList();
    }

    @Test
    void aMisuseIsReportedForASelectedMethodToo() {
        assertThat(failures(selectMethod(Misuses.NoSeeds.class, "test"))).hasSize(1);
        assertThat(failures(selectMethod(Misuses.PrivateMethod.class, "test"))).hasSize(1);
        assertThat(failures(selectMethod(Misuses.Result.class, "test"))).hasSize(1);
        var inner = Misuses.Outer.class.getDeclaredClasses()[0];
        assertThat(failures(selectNestedMethod(List.of(Misuses.Outer.class), inner, "test")))
                .anyMatch(message -> message.contains("it is an [inner] class with simulations"));
    }

    @Test
    void everyMistakenKnobIsAnError() {
        bench.parameters.put("detsim.seed", "abc");
        bench.environment.put("DETSIM_TIME_LIMIT", "-3s");
        assertThat(bench.messages(selectClass(ScannedSample.class))).containsExactly(
                "ERROR: detsim.seed is [abc]: expected a 64-bit integer; "
                        + "use a value such as detsim.seed=8402, or remove the option",
                "ERROR: DETSIM_TIME_LIMIT is [-3s]: expected a duration such as 500ms, 30s, 10m or 2h; "
                        + "use a value such as DETSIM_TIME_LIMIT=30s, or remove the option");
    }

    @Test
    void anUnknownKnobIsAnError() {
        bench.parameters.put("detsim.sead", "1");
        bench.parameters.put("detsim.colours", "1");
        assertThat(bench.messages(selectClass(ScannedSample.class))).containsExactly(
                "ERROR: [detsim.colours] is not a detsim option: remove it, or use one of "
                        + Stream.of(Knob.values()).map(Knob::key).collect(Collectors.joining(", ")),
                "ERROR: [detsim.sead] is not a detsim option: did you mean detsim.seed?");
    }

    /** Where there is no simulation, a misspelt {@code detsim.all} would be the reason. */
    @Test
    void anUnknownKnobIsAnErrorWhereNothingIsSimulated() {
        bench.parameters.put("detsim.al", "true");
        assertThat(bench.messages(selectClass(String.class)))
                .containsExactly(
                        "ERROR: [detsim.al] is not a detsim option: did you mean detsim.all?");
    }

    @Test
    void aMisspelledSearchIsAnErrorWhereNothingIsSimulated() {
        bench.parameters.put("detsim.enumerate", "error-handlng");
        assertThat(bench.messages(selectClass(String.class))).singleElement().asString()
                .startsWith("ERROR: detsim.enumerate is [error-handlng]: expected ");
    }

    @Test
    void anUnknownKnobIsAnErrorIfSimulationsAreSkipped() {
        bench.parameters.putAll(Map.of("detsim.skip", "true", "detsim.al", "true"));
        assertThat(bench.messages(selectClass(ScannedSample.class)))
                .containsExactly("ERROR: [detsim.al] is not a detsim option: did you mean detsim.all?");
    }

    @Test
    void aMistakenKnobIsAnErrorForOrdinaryTestsToo() {
        bench.parameters.putAll(Map.of("detsim.all", "true", "detsim.seeds", "many"));
        assertThat(bench.messages(selectClass(String.class))).singleElement().asString()
                .startsWith("ERROR: detsim.seeds is [many]: expected a positive 32-bit integer");
    }

    @ParameterizedTest
    @CsvSource({"detsim.forks, 0, an integer from 1 to 64, 2", "detsim.forks, -3, an integer from 1 to 64, 2",
        "detsim.forks, many, an integer from 1 to 64, 2", "detsim.forks, 65, an integer from 1 to 64, 2",
        "detsim.check, 2, 'all, off, or a fraction such as 0.1 or 10%', 10%",
        "detsim.check, 101%, 'all, off, or a fraction such as 0.1 or 10%', 10%",
        "detsim.check, 0, 'all, off, or a fraction such as 0.1 or 10%', 10%",
        "detsim.check, -10%, 'all, off, or a fraction such as 0.1 or 10%', 10%",
        "detsim.check, some, 'all, off, or a fraction such as 0.1 or 10%', 10%"})
    void aValueThatCannotBeUsedIsAnError(String knob, String value, String expected, String example) {
        bench.parameters.put(knob, value);
        assertThat(bench.messages(selectClass(ScannedSample.class)))
                .containsExactly("ERROR: %1$s is [%2$s]: expected %3$s; use a value such as %1$s=%4$s, "
                        .formatted(knob, value, expected, example) + "or remove the option");
    }

    @Test
    void oneSeedAndManyOnTheCommandLineContradictEachOther() {
        set("detsim.seed", "7");
        set("detsim.seeds", "100");
        set("detsim.base", "random");
        assertThat(bench.messages(selectClass(ScannedSample.class))).containsExactly(
                "ERROR: detsim.seed is [7] and detsim.seeds is [100]: expected only one of them, because detsim.seeds"
                        + " does not apply to a single seed. Remove detsim.seeds to run only this seed, or remove detsim.seed"
                        + " to run a sweep. An empty value, as in detsim.seeds=, also removes an option",
                "ERROR: detsim.seed is [7] and detsim.base is [random]: expected only one of them, because detsim.base"
                        + " does not apply to a single seed. Remove detsim.base to run only this seed, or remove detsim.seed"
                        + " to run a sweep. An empty value, as in detsim.base=, also removes an option");
    }

    @Test
    void shardsCannotEachPickARandomBase() {
        set("detsim.shards", "4");
        set("detsim.results", "results");
        set("detsim.base", "random");
        assertThat(bench.messages(selectClass(ScannedSample.class))).singleElement().asString()
                .startsWith("ERROR: detsim.shards is [4] and detsim.base is [random]: expected a number");
    }

    @Test
    void oneSeedOnTheCommandLineOverridesManyInAFile() {
        set("detsim.seed", "7");
        bench.parameters.put("detsim.seeds", "100");
        assertThat(bench.messages(selectClass(ScannedSample.class))).isEmpty();
    }

    @Test
    void oneSeedInTheEnvironmentAndManyOnTheCommandLineAreNoContradiction() {
        bench.environment.put("DETSIM_SEED", "7");
        set("detsim.seeds", "100");
        assertThat(bench.messages(selectClass(ScannedSample.class))).isEmpty();
    }

    /** As {@code -D} does. */
    private void set(String name, String value) {
        bench.system.setProperty(name, value);
        bench.parameters.put(name, value);
    }
}
