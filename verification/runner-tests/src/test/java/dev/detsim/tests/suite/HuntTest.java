package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.sharing.SharesJvms;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;

/** Ordinary tests that fail now and then are found, and told from those that always fail. */
@Tag("slow")
@SharesJvms
class HuntTest {
    @Test
    void listsWhatFailsNowAndThen() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "1h", "detsim.seeds", "100"), List.of(
                selectMethod(Flaky.class, "losesAnUpdateNowAndThen"), selectMethod(Flaky.class, "failsAlways"))));
        assertThat(table).contains("2 tests simulated, 0 not simulated, 2 failed")
                .containsPattern("losesAnUpdateNowAndThen +[\\d,]+ of [\\d,]+ seeds  needs ")
                .containsPattern("failsAlways +([\\d,]+) of \\1 seeds  fails on a plain JVM too");
    }

    /** The time is for classes whose seeds differ. */
    @Test
    void aClassThatTakesNothingFromItsSeedIsDoneAfterOne() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "1h"), List.of(selectClass(Alone.class))));

        assertThat(table).contains("Alone: complete after seed 0");
    }

    /** The limit on the seeds ends the search, so that the speed of the machine does not matter. */
    @Test
    void aFlakyTestWithOneThreadIsFound() {
        var run = Run.of(Map.of("detsim.hunt", "1h", "detsim.seeds", "200", "detsim.explain", "0"),
                List.of(selectClass(Dice.class)));

        assertThat(run.failures()).singleElement().asString().contains("not to be equal");
    }

    @Test
    void classesWithTheSameSimpleNameAreCountedApart() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "1h"),
                List.of(selectClass(Alone.class), selectClass(Elsewhere.Alone.class))));

        assertThat(table).contains("HuntTest$Alone: complete", "HuntTest$Elsewhere$Alone: complete",
                "2 tests simulated");
    }

    static class Dice {
        @Test
        void rolls() {
            assertThat(new Random().nextInt(40)).isNotZero();
        }
    }

    interface Elsewhere {
        class Alone extends HuntTest.Alone {
        }
    }

    /** No test by its name. */
    static class Alone {
        @Test
        void adds() {
            assertThat(1 + 1).isEqualTo(2);
        }
    }

    @Test
    void aDeadlockFailsTheTestThatHangs() {
        var run = run("waitsForItselfNowAndThen",
                Map.of("detsim.all", "true", "detsim.seeds", "100", "detsim.explain", "0"));
        assertThat(run.failures()).singleElement().asString().contains(" failed: deadlock");
    }

    /** Under the seed that was printed, it fails every time. */
    @Test
    void theSeedOfAFailureFailsAgain() {
        var all = Map.of("detsim.all", "true", "detsim.seeds", "100");
        var message = run("losesAnUpdateNowAndThen", all).failures().getFirst().getMessage();
        var seed = message.substring("seed ".length(), message.indexOf(" failed"));
        for (int i = 0; i < 3; i++) {
            var again = run("losesAnUpdateNowAndThen", Map.of("detsim.all", "true", "detsim.seed", seed));
            assertThat(again.failures()).singleElement().extracting(Throwable::getMessage).isEqualTo(message);
        }
    }

    private static Run run(String method, Map<String, String> parameters) {
        List<DiscoverySelector> selected = List.of(selectMethod(Flaky.class, method));
        return Run.of(parameters, selected);
    }
}
