package dev.detsim.core.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.lang.reflect.Field;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TestCountersTest {
    static Stream<Field> ownNames() {
        return Stream.of(CounterNames.class, ScriptedCounters.class)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> field.getType() == String.class);
    }

    @ParameterizedTest
    @MethodSource("ownNames")
    void aTestCannotAddToACounterOfDetsim(Field constant) throws IllegalAccessException {
        String own = (String) constant.get(null);

        assertThat(TestCounters.nameOf(own)).isEqualTo("test's " + own);
    }

    /** A sweep would fail for a condition that is never reached, and would end for a disabled test. */
    @Test
    void aRunKeepsSuchCountersUnderOtherNames() {
        var counters = Simulator.seed(0).run(sim -> {
            sim.count("reachable nodes", 0);
            sim.count(CounterNames.DISABLED, 1);
            sim.count("connections lost", 2);
        }).counters();

        assertThat(counters).containsEntry("test's reachable nodes", 0L).containsEntry("connections lost", 2L)
                .doesNotContainKeys("reachable nodes", CounterNames.DISABLED);
    }
}
