package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter stands for one run: the test passes, fails alike, has another failure or is not reached, or the run times out. */
class PlainComparisonTest {
    private static final FailureKey FAILURE =
            new FailureKey("AssertionError", List.of("A.test:1"), "", Optional.empty());
    private static final FailureKey OTHER = new FailureKey("LinkageError", List.of("A.test:1"), "", Optional.empty());

    private final Set<Setup> started = new HashSet<>();

    private String blame(List<String> upgrades, String project, String upgraded) {
        return new PlainComparison(upgrades, setup -> {
            started.add(setup);
            return results((setup == Setup.PROJECT ? project : upgraded).charAt(0));
        }).blame("test", FAILURE).map(Diagnosis::text).orElse("the simulation");
    }

    private String blame(String project, String upgraded) {
        return blame(List.of("JDK 17 to 25"), project, upgraded);
    }

    private static Optional<Map<String, Optional<FailureKey>>> results(char letter) {
        return switch (letter) {
            case 'p' -> Optional.of(Map.of("test", Optional.empty()));
            case 'f' -> Optional.of(Map.of("test", Optional.of(FAILURE)));
            case 'o' -> Optional.of(Map.of("test", Optional.of(OTHER)));
            case 'n' -> Optional.of(Map.of());
            default -> Optional.empty();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p    | f    | 2 | With them, a plain JVM fails too, but repeated runs have not confirmed that
            f    | f    | 1 | fails on a plain JVM too
            p    | p    | 2 | the simulation
            t    | p    | 2 | the simulation
            o    | f    | 1 | a plain JVM has another failure: LinkageError
            n    | f    | 2 | a run without the upgrades (JDK 17 to 25) did not reach the test
            p    | o    | 2 | it passes without the upgrades (JDK 17 to 25). With them, a plain JVM has another failure: LinkageError
            p    | t    | 2 | With them, a plain JVM did not finish
            """)
    void blamesWhatMakesTheDifferenceWithTheFewestRuns(String project, String upgraded, int runs, String text) {
        assertThat(blame(project, upgraded)).endsWith(text);
        assertThat(started).hasSize(runs);
    }

    @Test
    void withoutUpgradesOneRunDecides() {
        assertThat(blame(List.of(), "", "f")).isEqualTo("fails on a plain JVM too");
        assertThat(blame(List.of(), "", "p")).isEqualTo("the simulation");
    }
}
