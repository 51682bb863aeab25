package dev.detsim.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter stands for one round: the test passes, fails alike, has another failure or is not reached, or the run times out. */
class UpgradeComparisonTest {
    private static final FailureKey FAILURE =
            new FailureKey("AssertionError", List.of("A.test:1"), "", Optional.empty());
    private static final FailureKey OTHER = new FailureKey("LinkageError", List.of("A.test:1"), "", Optional.empty());

    private final Map<FailureKey, List<String>> confirmed = new HashMap<>();
    private final Set<String> started = new HashSet<>();

    private Optional<String> cause(String project, String upgraded) {
        return new UpgradeComparison(List.of("JDK 17 to 25"), List.of(), (setup, round) -> {
            started.add(setup + " " + round);
            return results((setup == Setup.PROJECT ? project : upgraded).charAt(round));
        }, confirmed).cause("test", FAILURE);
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
    @CsvSource({"f, f, 1", "o, f, 1", "n, f, 1", "t, f, 1", "p, p, 2", "p, o, 2", "p, t, 2", "pfpp, ffff, 3",
        "pppf, ffff, 7", "pppp, fpff, 4", "pppp, fffp, 8", "pppp, ffof, 6"})
    void neitherABrokenTestNorARaceIsBlamedOnAnUpgrade(String project, String upgraded, int runs) {
        assertThat(cause(project, upgraded)).isEmpty();
        assertThat(confirmed).isEmpty();
        assertThat(started).hasSize(runs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            p | JDK 17 to 25
            f | ASM 9.1 to 9.8
            o | JDK 17 to 25, ASM 9.1 to 9.8
            t | JDK 17 to 25, ASM 9.1 to 9.8
            """)
    void aRunWithOnlyTheNewLibrariesTellsThemFromTheJdk(char withLibraries, String blamed) {
        var letters = Map.of(Setup.PROJECT, 'p', Setup.UPGRADED, 'f', Setup.UPGRADED_LIBRARIES, withLibraries);
        var comparison = new UpgradeComparison(List.of("JDK 17 to 25", "ASM 9.1 to 9.8"), List.of("ASM 9.1 to 9.8"),
                (setup, _) -> results(letters.getOrDefault(setup, 't')), confirmed);

        assertThat(comparison.cause("test", FAILURE).orElseThrow()).contains("an upgrade (" + blamed + ")");
    }

    @Test
    void aConfirmedCauseNeedsOnePairOfRunsInTheNextClass() {
        assertThat(cause("pppp", "ffff")).isPresent().isEqualTo(cause("p", "f"));
        assertThat(cause("f", "f")).isEmpty();
    }
}
