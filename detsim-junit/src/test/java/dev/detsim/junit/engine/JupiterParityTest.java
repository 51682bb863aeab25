package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.junit.Observed;
import dev.detsim.tests.parity.Lifecycles;
import dev.detsim.tests.parity.Probes;
import dev.detsim.tests.parity.Selections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TagFilter;

/** Runs the same classes with {@code @Test} and with {@code @Simulation}, and compares what is selected and how it ends. */
@Tag("slow")
class JupiterParityTest {
    private static final Map<String, String> DETECTION =
            Map.of("junit.jupiter.extensions.autodetection.enabled", "true");

    static Stream<Class<?>> samples() {
        return Stream.of(Selections.class, Lifecycles.class).flatMap(samples -> Stream.of(samples.getClasses()))
                .sorted(Comparator.comparing(Class::getName));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSimulationEndsLikeThePlainTest(Class<?> sample) {
        var plain = TestRun.plain(List.of(sample), Map.of());

        assertThat(plain.tests()).isNotEmpty();
        assertThat(Observed.EVENTS).allMatch(event -> event.endsWith(" outside"));
        assertThat(TestRun.simulated(List.of(sample), Map.of())).isEqualTo(plain);
        assertThat(Observed.EVENTS).noneMatch(event -> event.endsWith(" outside"));
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSimulatedSuiteEndsLikeThePlainTest(Class<?> sample) {
        assertThat(TestRun.plain(List.of(sample), Map.of("detsim.all", "true")))
                .isEqualTo(TestRun.plain(List.of(sample), Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"integration, 4", "contract, 4", "composed, 4", "repeated, 4", "db & !inner, 3",
        "default | own-annotation, 2",
        "lost, 0", "!integration, 0", "none(), 0"})
    void aTagExpressionSelectsTheSameTests(String expression, int count) {
        var samples = List.<Class<?>>of(Selections.Tagged.class);
        var plain = TestRun.plain(samples, Map.of(), TagFilter.includeTags(expression));

        assertThat(plain.tests()).hasSize(count);
        assertThat(TestRun.simulated(samples, Map.of(), TagFilter.includeTags(expression))).isEqualTo(plain);
    }

    @ParameterizedTest
    @ValueSource(classes = {Probes.Leaks.class, Probes.Unwanted.class})
    void aDetectedExtensionDecidesTheResult(Class<?> sample) {
        var plain = TestRun.plain(List.of(sample), DETECTION);
        var suite = new HashMap<>(DETECTION);
        suite.put("detsim.all", "true");

        assertThat(plain.tests()).singleElement().asString().doesNotEndWith("passed");
        assertThat(TestRun.simulated(List.of(sample), DETECTION)).isEqualTo(plain);
        assertThat(TestRun.plain(List.of(sample), suite)).isEqualTo(plain);
    }

    @Test
    void theDefaultTimeoutEndsATestThatHangs() {
        var parameters = Map.of("junit.jupiter.execution.timeout.test.method.default", "1 ms");
        var plain = TestRun.plain(List.of(Probes.Hangs.class), parameters);

        assertThat(plain.tests()).singleElement().asString().contains("timed out after 1 millisecond");
        assertThat(TestRun.simulated(List.of(Probes.Hangs.class), parameters)).isEqualTo(plain);
    }
}
