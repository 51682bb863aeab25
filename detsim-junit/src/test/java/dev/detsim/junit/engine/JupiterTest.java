package dev.detsim.junit.engine;

import static dev.detsim.junit.engine.Platform.method;
import static dev.detsim.tests.junit.Observed.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectIteration;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.detsim.tests.composed.JupiterSamples;
import dev.detsim.tests.junit.Misuses;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.testkit.engine.EngineTestKit;

/** {@code @Simulation} together with Jupiter's features, in real worlds. */
class JupiterTest {
    private final Platform platform = new Platform();

    @Test
    void theWholeLifecycleRunsInEachWorld() {
        assertThat(platform.run(selectClass(JupiterSamples.WholeLifecycle.class)))
                .hasToString("[serves(int, Sim, Path) SUCCESSFUL]");
        assertThat(EVENTS).containsExactlyElementsOf(Stream.of(0, 1)
                .flatMap(seed -> Stream.of("before all " + seed + ", start 1",
                        "constructor " + seed, "extension", "before serves(int, Sim, Path)",
                        "test " + seed + " 7000 true", "after all"))
                .toList());
    }

    @Tag("slow")
    @Test
    void eachArgumentSetHasItsOwnSweepAndNeverRunsOutside() {
        var ended = platform.run(method(JupiterSamples.Parameterized.class, "sells"));

        assertThat(ended).hasToString("[1 buyers SUCCESSFUL, 2 buyers FAILED]");
        assertThat(EVENTS).containsOnly("buyers 1", "buyers 2").filteredOn("buyers 1"::equals).hasSize(100);
        assertThat(ended.getLast().id()).endsWith("[method:sells(int, dev.detsim.Sim)]/[invocation:#2]");
    }

    @Tag("slow")
    @Test
    void aLongSetUpDoesNotHideARace() {
        platform.run(selectClass(JupiterSamples.LongSetUp.class));

        int early = Collections.frequency(EVENTS, "early");
        assertThat(early).isGreaterThan(10);
        assertThat(Collections.frequency(EVENTS, "late")).isGreaterThan(early / 2);
    }

    @Tag("slow")
    @Test
    void thePlanOfOneArgumentSetRunsOnlyThatSet(@TempDir Path directory) {
        var plan = directory.resolve("plan.txt").toString();
        platform.options.put("detsim.planTo", plan);
        platform.run(selectIteration(method(JupiterSamples.Parameterized.class, "sells"), 1));
        platform.options.remove("detsim.planTo");
        platform.options.put("detsim.plan", plan);

        assertThat(platform.run(method(JupiterSamples.Parameterized.class, "sells"))).hasToString("[2 buyers FAILED]");
    }

    @Test
    void selectingAnInvocationThatDoesNotExistFails() {
        assertThat(platform.run(selectIteration(method(JupiterSamples.Parameterized.class, "sells"), 7))).asString()
                .contains("FAILED");
    }

    @Test
    void repetitionsCanBeSelectedByTheirIds() {
        var ended = platform.run(method(JupiterSamples.Parameterized.class, "repeats"));
        assertThat(EVENTS).containsExactly("repetition 1", "repetition 1", "repetition 2", "repetition 2");

        assertThat(platform.run(selectUniqueId(ended.getLast().id()))).hasToString("[repetition 2 of 2 SUCCESSFUL]");
        assertThat(
                platform.run(ended.stream().map(test -> selectUniqueId(test.id())).toArray(DiscoverySelector[]::new)))
                .hasSize(2);
    }

    @Test
    void aBrokenArgumentSourceFailsItsMethod() {
        assertThat(platform.run(method(JupiterSamples.Parameterized.class, "hasNoArguments"))).singleElement()
                .satisfies(test -> assertThat(test.error()).contains("missing"));
    }

    @Test
    void aClassAnnotationCoversAllTestsAndNestedClasses() {
        var ended = platform.run(selectClass(JupiterSamples.WholeClass.class));

        assertThat(ended).hasSize(5)
                .allMatch(test -> test.id().startsWith("[engine:detsim]") && test.toString().endsWith("SUCCESSFUL"));
        assertThat(EVENTS).containsExactlyInAnyOrder("plain", "plain", "own", "dynamic", "dynamic", "nested", "nested",
                "inherited", "inherited");
        ended.forEach(test -> assertThat(platform.run(selectUniqueId(test.id()))).containsExactly(test));
    }

    @Test
    void aParameterizedClassHasASweepForEachArgument() {
        assertThat(platform.run(selectClass(JupiterSamples.ClassArguments.class))).hasSize(2);
        assertThat(EVENTS).containsExactly("name a", "name b");
    }

    @Test
    void plainTestsOfTheSameClassStayOutside() {
        assertThat(platform.run(selectClass(JupiterSamples.Mixed.class))).hasSize(2);
        assertThat(EVENTS).containsExactlyInAnyOrder("before all outside", "plain outside", "before all", "simulated");
    }

    @Test
    void simulatingPlainTestsDoesNotRunASimulationTwice() {
        platform.options.putAll(Map.of("detsim.all", "true", "detsim.seeds", "1"));
        var shared = System.getProperty("detsim.share", ""); // detsim.all changes it for the whole JVM.
        try {
            assertThat(platform.run(selectClass(JupiterSamples.Mixed.class))).hasSize(2);
        } finally {
            System.setProperty("detsim.share", shared);
        }
        assertThat(EVENTS).containsExactlyInAnyOrder("before all", "plain", "before all", "simulated");
    }

    @Test
    void jupiterWithoutTheFilterSkipsSimulations() {
        EVENTS.clear();
        EngineTestKit.engine("junit-jupiter").selectors(selectClass(JupiterSamples.Parameterized.class)).execute()
                .containerEvents().assertStatistics(events -> events.skipped(3).failed(0));

        assertThat(EVENTS).isEmpty();
    }

    @Test
    void conditionsSeeTheRealEnvironment() {
        var ended = platform.run(selectClass(JupiterSamples.Conditions.class));

        assertThat(ended).map(Object::toString).containsExactlyInAnyOrder("enabled() SUCCESSFUL", "disabled() ABORTED");
        assertThat(ended).filteredOn(test -> test.name().equals("disabled()"))
                .allMatch(test -> test.error().contains("has a version"));
        assertThat(EVENTS).containsExactly("enabled");
    }

    @ParameterizedTest
    @CsvSource({"timesOut, timed out after 1 minute", "throwsElsewhere, in another thread",
        "isRefused, is not simulated"})
    void failuresAreAsStrictAsInAnySimulation(String name, String message) {
        assertThat(platform.run(method(JupiterSamples.Strict.class, name))).singleElement()
                .satisfies(test -> assertThat(test.error()).contains(message, "reproduce:"));
        assertThat(EVENTS).doesNotContain("refused outside");
    }

    @Test
    void teardownCannotHideAViolatedInvariant() {
        assertThat(platform.run(selectClass(JupiterSamples.Teardown.class))).singleElement()
                .satisfies(test -> assertThat(test.error()).contains("is up"));
    }

    @Test
    void aPlainTestThatAsksForASimFailsWithAdvice() {
        assertThat(platform.run(selectClass(Misuses.Ordinary.class))).singleElement()
                .satisfies(test -> assertThat(test.error()).contains("Add @Simulation to the method or its class"));
    }
}
