package dev.detsim.junit.engine;

import static dev.detsim.tests.junit.Observed.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.composed.PropertySamples;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** jqwik properties that take a {@code Sim}, in real worlds. */
class PropertyTest {
    private final Platform platform = new Platform();

    private Platform.Ended run(String name) {
        var ended = platform.run(Platform.method(PropertySamples.class, name));
        assertThat(ended).hasSize(1);
        return ended.getFirst();
    }

    @Tag("slow")
    @Test
    void eachSeedGeneratesOneInputInItsWorld() {
        assertThat(run("varies")).hasToString("varies(int, Sim) SUCCESSFUL");
        var first = List.copyOf(EVENTS);
        assertThat(first).hasSize(40).noneMatch(event -> event.endsWith("outside")).filteredOn("before try"::equals)
                .hasSize(20);
        assertThat(Set.copyOf(first)).hasSizeGreaterThan(10);

        platform.options.put("detsim.seed", "7");
        run("varies");
        assertThat(EVENTS).containsExactlyElementsOf(first.subList(14, 16));
    }

    @Test
    void aPropertyWithoutASimStaysOutside() {
        assertThat(run("plain").id()).startsWith("[engine:jqwik]");
        assertThat(EVENTS).isNotEmpty().allMatch(event -> event.endsWith("outside"));
    }

    @Tag("slow")
    @Test
    @SharesJvms
    void theReportAndTheCorpusReproduceTheShrunkInput(@TempDir Path corpus) {
        platform.options.putAll(Map.of("detsim.explain", "60s", "detsim.corpus", corpus.toString()));
        var report = run("sells").error();
        assertThat(report).contains("Input: arg0 = 2, arg1 = []", "Replay: verified")
                .containsPattern("is (preempted by|delayed for) .*sellLastSeat");

        platform.options.put("detsim.explain", "0");
        assertThat(run("sells").error()).contains("Input: arg0 = 2, arg1 = []");
        assertThat(EVENTS).containsOnly("before try", "buyers 2");

        platform.options.remove("detsim.corpus");
        Pattern.compile("-D(detsim\\.\\w+)=([^\\s\"]+)").matcher(line(report, "reproduce: .*")).results()
                .forEach(option -> platform.options.put(option.group(1), option.group(2)));
        assertThat(run("sells").error()).contains("Input: arg0 = 2, arg1 = []", line(report, "trace hash \\w+"));
        assertThat(EVENTS).containsOnly("before try", "buyers 2");
    }

    private static String line(String report, String pattern) {
        return Pattern.compile(pattern).matcher(report).results().findFirst().orElseThrow().group();
    }

    @Test
    void aSampleThatNoLongerExistsFails() {
        platform.options.putAll(Map.of("detsim.seed", "0", "detsim.sample", "0.5000"));

        assertThat(run("varies").error()).contains("detsim.sample is [0.5000], which names no input");
    }

    @Test
    void seedsTakeTurnsThroughGivenData() {
        run("enumerates");

        assertThat(EVENTS).filteredOn(event -> event.startsWith("name")).containsExactly("name a", "name b", "name a",
                "name b");
    }

    @Test
    void aReplayOfARejectedInputIsOnlyAborted() {
        platform.options.put("detsim.seed", "1");

        assertThat(run("assumes")).hasToString("assumes(int, Sim) ABORTED");
    }

    /** Every input fails, so a shrinker that takes any assertion for the first one ends at 0. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"hasTwoBugs", "checksTwoThings"})
    @SharesJvms
    void eachFailureKeepsItsOwnBugAndInput(String property, @TempDir Path directory) throws IOException {
        var file = directory.resolve("report.json");
        platform.options.putAll(
                Map.of("detsim.explain", "60s", "detsim.failures", "all", "detsim.report", file.toString()));

        assertThat(run(property).error()).contains("the large bug", "Input: arg0 = 100", "Replay: verified");
        assertThat(Files.readString(file)).contains("the small bug").doesNotContain("DOES NOT REPRODUCE");
        assertThat(Pattern.compile("Replay: verified").matcher(Files.readString(file)).results()).hasSize(2);
    }

    @Test
    void assumptionsAndBooleanResultsCount() {
        assertThat(run("assumes").error()).contains("exhausted", "rejected [3] of [3] inputs");
        assertThat(run("returnsFalse").error()).contains("the property returned false");
    }
}
