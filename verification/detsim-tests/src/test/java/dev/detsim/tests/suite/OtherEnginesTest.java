package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.List;
import java.util.Map;
import net.jqwik.api.Example;
import org.junit.jupiter.api.Test;

/** Tests that are none of Jupiter's run as ever, and are told of: nobody should believe that they were simulated. */
class OtherEnginesTest {
    /** Stands for the classes of JUnit 4 and TestNG. */
    static class OfJqwik {
        @Example
        void runsForReal() {
            assertThat(System.getenv("PATH")).isNotEqualTo("/usr/local/bin:/usr/bin:/bin");
        }
    }

    @Test
    void theirEngineIsNamed() {
        var printed = Run.printed(() -> assertThat(
                Run.of(Map.of("detsim.all", "true"), List.of(selectClass(OfJqwik.class))).failures()).isEmpty());
        assertThat(printed).contains("the tests of jqwik (JUnit Platform) ran without simulation (1 in total): ");
    }

    @Test
    void nothingIsSaidWhereNothingIsSimulated() {
        assertThat(Run.printed(() -> Run.of(Map.of("detsim.all", "false"), List.of(selectClass(OfJqwik.class)))))
                .doesNotContain("without simulation");
    }
}
