package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.sharing.SharesJvms;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;

/** Ordinary tests that fail now and then are found, and told from those that always fail. */
@Tag("slow")
@SharesJvms
class HuntTest {
    @Test
    void listsWhatFailsNowAndThen() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "5s"), List.of(
                selectMethod(Flaky.class, "losesAnUpdateNowAndThen"), selectMethod(Flaky.class, "failsAlways"))));
        assertThat(table).containsPattern("flaky-test search finished: [\\d,]+ runs, 2 tests failed")
                .containsPattern("Flaky.losesAnUpdateNowAndThen\\(\\) +\\d+ +assertion +[\\d,]+ of [\\d,]+ +passes")
                .containsPattern("Flaky.failsAlways\\(\\) +0 +assertion +([\\d,]+) of \\1 +also fails");
    }

    /** The time is for classes whose threads can meet. */
    @Test
    void aClassWithOneThreadIsDoneAfterAFewSeeds() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "30s"), List.of(selectClass(Alone.class))));
        assertThat(table).containsPattern("  runs of Alone: \\d \\(single-threaded\\)");
    }

    @Test
    void classesWithTheSameSimpleNameAreCountedApart() {
        var table = Run.printed(() -> Run.of(Map.of("detsim.hunt", "30s"),
                List.of(selectClass(Alone.class), selectClass(Elsewhere.Alone.class))));

        assertThat(table).contains("runs of " + Alone.class.getName() + ":",
                "runs of " + Elsewhere.Alone.class.getName() + ":");
    }

    interface Elsewhere {
        class Alone extends HuntTest.Alone {
        }
    }

    /** No test by its name. */
    static class Alone {
        @Test
        void adds() throws InterruptedException {
            Thread.sleep(1);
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
