package dev.detsim.junit.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import dev.detsim.junit.engine.TestClass;
import dev.detsim.tests.parity.Lifecycles;
import dev.detsim.tests.parity.Probes;
import dev.detsim.tests.parity.Selections;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The direct call is kept where it makes no difference, because it is faster. */
class JupiterFeaturesTest {
    @ParameterizedTest
    @ValueSource(classes = {Probes.Leaks.class, Probes.Simple.class, Selections.Bridged.class,
        Lifecycles.InheritedMethods.class})
    void aPlainSimulationIsCalledDirectly(Class<?> type) {
        assertThat(JupiterFeatures.areUsedBy(first(type), Map.of())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"junit.jupiter.execution.parallel.enabled, true, false",
        "junit.jupiter.conditions.deactivate, *, false",
        "junit.jupiter.extensions.autodetection.enabled, false, false",
        "junit.jupiter.extensions.autodetection.enabled, TRUE, true",
        "junit.jupiter.testinstance.lifecycle.default, PER_METHOD, false",
        "junit.jupiter.testinstance.lifecycle.default, per_class, true",
        "junit.platform.output.capture.stdout, true, false", "junit.jupiter.of.a.later.version, any, true"})
    void onlyParametersThatAreKnownToBeHarmlessKeepTheDirectCall(String name, String value, boolean needsJupiter) {
        assertThat(JupiterFeatures.areUsedBy(first(Probes.Leaks.class), Map.of(name, value))).isEqualTo(needsJupiter);
    }

    private static SimulatedTest first(Class<?> type) {
        return Simulations.in(TestClass.of(type)).findFirst().orElseThrow();
    }
}
