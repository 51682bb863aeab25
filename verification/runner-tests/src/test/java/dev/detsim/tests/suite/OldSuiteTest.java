package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.sharing.SharesJvms;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TagFilter;

/** Classes of JUnit 4 and JUnit 3 have the same tree and the same verdicts in worlds as on a plain JVM. */
@SharesJvms
class OldSuiteTest {
    private static final Map<String, String> IN_WORLDS =
            Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0");

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {OldFeatures.All.class, OldFeatures.Off.class, OldFeatures.Outside.class})
    void isTheSameInWorlds(Class<?> suite) {
        SuiteTwinTest.assertIsTheSame(IN_WORLDS, selectClass(suite));
    }

    /** Their ids have a hash, another one each time. */
    @Test
    void suitesWithoutNamesAreTheSameInWorlds() {
        assertThat(events(OldFeatures.Unnamed.class, IN_WORLDS)).hasSizeGreaterThan(4)
                .isEqualTo(events(OldFeatures.Unnamed.class, Map.of()));
    }

    /** The engine of JUnit 4 does not say that what contains them has ended. */
    @Test
    void emptySuitesFailNothing() {
        var worlds = events(OldFeatures.Empty.class, IN_WORLDS);
        var plain = events(OldFeatures.Empty.class, Map.of());
        assertThat(worlds).containsAll(plain);
        assertThat(worlds).filteredOn(event -> !plain.contains(event)).allMatch(event -> event.startsWith("SUCC"));
    }

    private static List<String> events(Class<?> suite, Map<String, String> parameters) {
        return Run.of(parameters, List.of(selectClass(suite))).events().stream()
                .map(event -> event.replaceAll("TestSuite@[0-9a-f]+", "TestSuite@")).toList();
    }

    @Tag("slow")
    @Test
    void oneSuiteIsTheSameWithAWorldForEachMethod() {
        isTheSameWithAWorldForEachMethod(OldFeatures.Lifecycle.class);
    }

    /** Each that fails takes a JVM. */
    @LongTest(quickForm = "oneSuiteIsTheSameWithAWorldForEachMethod")
    @ParameterizedTest
    @ValueSource(classes = {OldFeatures.Lifecycle.class, OldFeatures.Numbers.class, OldFeatures.Sums.class,
        OldFeatures.OldCase.class, OldFeatures.Broken.class, OldFeatures.Unannounced.class})
    void isTheSameWithAWorldForEachMethod(Class<?> suite) {
        SuiteTwinTest.assertIsTheSame(
                Map.of("detsim.all", "true", "detsim.seeds", "2", "detsim.perMethod", "true"), selectClass(suite));
    }

    @Test
    void runsWhatIsSelected() {
        SuiteTwinTest.assertIsTheSame(IN_WORLDS, selectMethod(OldFeatures.Lifecycle.class, "sleeps"));
    }

    /** As {@code -Dgroups} selects it: what filters leave out when the class is in its place does not run. */
    @Test
    void runsTheTestsOfACategory() {
        var selected = List.of(selectClass(OldFeatures.Lifecycle.class));
        var slow = TagFilter.includeTags(OldFeatures.Slow.class.getName());
        var run = Run.of(IN_WORLDS, selected, slow);
        assertThat(run.events()).isEqualTo(Run.of(Map.of(), selected, slow).events())
                .filteredOn(event -> event.contains(", TEST, ")).hasSize(2)
                .allSatisfy(event -> assertThat(event).contains("sleeps"));
    }

    @Tag("slow")
    @Test
    void runsWhatComesAfterATestThatHangs() {
        var run = Run.of(IN_WORLDS, List.of(selectClass(OldFeatures.Hanging.class)));
        assertThat(run.failures()).singleElement().asString().contains("deadlock");
        assertThat(run.events()).filteredOn(event -> event.startsWith("SUCCESSFUL") && event.contains(", TEST, "))
                .hasSize(2);
    }

    /** On a plain JVM the race is hardly ever lost. Under the seed that was printed, it is lost each time. */
    @Tag("slow")
    @Test
    void theSeedOfARaceFailsAgain() {
        var message = failure(Map.of("detsim.all", "true", "detsim.seeds", "100", "detsim.explain", "0", "detsim.date",
                "2026-12-24"));
        var seed = message.substring("seed ".length(), message.indexOf(" failed"));
        assertThat(failure(Map.of("detsim.all", "true", "detsim.seed", seed, "detsim.explain", "0", "detsim.date",
                "2026-12-24")))
                .isEqualTo(message);
    }

    private static String failure(Map<String, String> parameters) {
        return Run.of(parameters, List.of(selectClass(OldFeatures.Racing.class))).failures().getFirst().getMessage();
    }
}
