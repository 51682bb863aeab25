package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.detsim.tests.LongTest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherFactory;

/** Ordinary Jupiter classes have the same tree and the same verdicts in worlds as on a plain JVM. */
@Tag("slow")
class SuiteTwinTest {
    private static final String DYNAMIC = "[engine:junit-jupiter]/[class:" + Features.Dynamic.class.getName() + "]/";
    /** What a report says of a failure is tested elsewhere, and each other JVM for it takes seconds. */
    private static final Map<String, String> IN_WORLDS =
            Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0");

    @ParameterizedTest
    @ValueSource(classes = {Features.Lifecycle.class, Features.Dynamic.class, Features.Templates.class,
        Features.Shared.class, Features.Extended.class, Features.Limits.class, Features.Broken.class,
        Features.Off.class,
        Features.Outside.class, Features.Reporting.class})
    void isTheSameInWorlds(Class<?> suite) {
        assertIsTheSame(IN_WORLDS, DiscoverySelectors.selectClass(suite));
    }

    @LongTest(quickForm = "isTheSameInWorlds")
    @ParameterizedTest
    @ValueSource(classes = {Features.Lifecycle.class, Features.Dynamic.class, Features.Templates.class,
        Features.Shared.class, Features.Extended.class, Features.Limits.class, Features.Broken.class,
        Features.Reporting.class})
    void isTheSameUnderManySeeds(Class<?> suite) {
        assertIsTheSame(Map.of("detsim.all", "true", "detsim.seeds", "20"), DiscoverySelectors.selectClass(suite));
    }

    @ParameterizedTest
    @MethodSource
    void runsWhatIsSelected(List<DiscoverySelector> selected) {
        assertIsTheSame(IN_WORLDS, selected.toArray(DiscoverySelector[]::new));
    }

    static Stream<List<DiscoverySelector>> runsWhatIsSelected() {
        return Stream.of(List.of(selectMethod(Features.Lifecycle.class, "named")),
                List.of(selectMethod(Features.Lifecycle.Inner.class, "seesTheOuterInstance")),
                List.of(selectUniqueId(DYNAMIC + "[test-template:repeated()]/[test-template-invocation:#2]"),
                        selectUniqueId(DYNAMIC + "[test-factory:factory()]/[dynamic-container:#2]")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"detsim.forks", "detsim.check"})
    void isTheSameInOtherJvms(String knob) {
        assertIsTheSame(Map.of("detsim.all", "true", "detsim.seeds", "2", "detsim.explain", "0", "detsim.races", "off",
                knob, "1"),
                DiscoverySelectors.selectClass(Features.Dynamic.class),
                DiscoverySelectors.selectClass(Features.Lifecycle.class));
    }

    /** Those that hang or fail take a JVM for each of their methods. */
    @LongTest(quickForm = "isTheSameWithAWorldForEachMethod")
    @ParameterizedTest
    @ValueSource(classes = {Features.Dynamic.class, Features.Limits.class, Features.Broken.class})
    void failsTheSameWithAWorldForEachMethod(Class<?> suite) {
        isTheSameWithAWorldForEachMethod(suite);
    }

    @ParameterizedTest
    @ValueSource(classes = {Features.Lifecycle.class, Features.Templates.class, Features.Off.class,
        Features.Outside.class})
    void isTheSameWithAWorldForEachMethod(Class<?> suite) {
        assertIsTheSame(Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0", "detsim.perMethod",
                "true"), DiscoverySelectors.selectClass(suite));
    }

    /** On a plain JVM this would never end: only the test that hangs fails, though it ends the worlds of all seeds. */
    @Test
    void runsWhatComesAfterATestThatHangs() {
        var run = Run.of(IN_WORLDS, List.of(DiscoverySelectors.selectClass(Features.Hanging.class)));
        assertThat(run.events()).filteredOn(event -> event.startsWith("FAILED")).singleElement().asString()
                .contains("second()");
        assertThat(run.events()).filteredOn(event -> event.startsWith("SUCCESSFUL") && event.contains(", TEST, "))
                .hasSize(3);
    }

    /** Surefire discovers each class by itself before it runs any. */
    @Test
    void aRandomBaseIsDrawnWhenTestsRun() {
        var random = Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.base", "random");
        var classes = List.of(DiscoverySelectors.selectClass(Features.Shared.class));
        assertThat(Run.printed(() -> {
            LauncherFactory.create().discover(Run.request(random, classes));
            Run.of(random, classes);
        })).containsOnlyOnce("the random base seed is");
    }

    static void assertIsTheSame(Map<String, String> inWorlds, DiscoverySelector... selected) {
        var plain = Run.of(Map.of(), List.of(selected));
        var simulated = Run.of(inWorlds, List.of(selected));
        assertThat(simulated.events()).isEqualTo(plain.events());
        assertThat(simulated.failures()).hasSameSizeAs(plain.failures())
                .allSatisfy(failure -> assertThat(failure.toString()).contains("seed"));
    }
}
