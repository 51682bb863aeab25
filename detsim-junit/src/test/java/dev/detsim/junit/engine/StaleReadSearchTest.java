package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Race;
import dev.detsim.StuckError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules.Mode;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.tests.junit.Samples;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.Events;
import org.opentest4j.TestAbortedException;

/** After a data race is found, seeds with stale reads show whether it can fail the test. Only a seed that fails without them does. */
class StaleReadSearchTest {
    private static final Race.Access WRITE = new Race.Access("test/a", "com.example.Hits.hit(Hits.java:7)", true);

    private final Bench bench = new Bench();
    private final List<Long> staleSeeds = new CopyOnWriteArrayList<>();
    private List<Race> races = List.of(new Race(0, "com.example.Hits.count", WRITE, WRITE));
    private long visitsPerSeed;
    private Throwable thrown = new AssertionError("lost hit");

    /** Decides whether a run fails. */
    private interface Outcome {
        boolean fails(long seed, boolean isStale) throws ProcessDied;
    }

    @Test
    void aSeedThatFailsOnlyWithStaleReadsIsAWarning() {
        bench.parameters.put("detsim.races", "notice,-com.example.Other");
        assertThat(output((seed, isStale) -> isStale && seed >= 30))
                .contains("warning: a data race can fail this test. Seed 30 fails only with stale reads: ", "lost hit")
                .containsPattern("reproduce: .*-Ddetsim.seed=30 .*-Ddetsim.races=stale,-com.example.Other");
        assertThat(staleSeeds).hasSize(31);
    }

    @Test
    void aSeedThatFailsWithoutStaleReadsFailsTheTest() {
        run((seed, _) -> seed == 30).assertStatistics(events -> events.failed(1));
        assertThat(bench.err()).doesNotContain("can fail this test").contains("1 data race", "seed 30 failed: ",
                "lost hit");
    }

    @Test
    void aFailedAssumptionIsNoFailure() {
        thrown = new TestAbortedException("no hits");
        assertThat(output((seed, isStale) -> seed == 30 || (isStale && seed == 31)))
                .contains("Stale reads caused no failure in 50 seeds").doesNotContain("seed 30");
    }

    @Test
    void longSeedsEndTheSearchEarly() {
        visitsPerSeed = 3_000_000;
        assertThat(output((_, _) -> false)).contains("Stale reads caused no failure in 3 seeds");
    }

    @Test
    void seedsThatExceedTheBudgetGetAHint() {
        visitsPerSeed = 30_000_000;
        assertThat(output((_, _) -> false)).contains("1 data race", "To see whether stale reads can fail this test");
        assertThat(staleSeeds).isEmpty();
    }

    @Test
    void severalCoresNameTheFirstSeedThatFails() {
        bench.parameters.put("detsim.parallel", "4");
        assertThat(output((seed, isStale) -> isStale && seed >= 30)).contains("Seed 30 fails only with stale reads");
    }

    @Test
    void theRaceIsStillReportedIfTheJvmDies() {
        assertThat(output((_, isStale) -> {
            if (isStale) {
                throw new ProcessDied("status 134", List.of());
            }
            return false;
        })).contains("1 data race", "The search with stale reads stopped at seed 0: status 134");
    }

    @Test
    void aSeedThatNeverEndsIsCutOff() {
        thrown = new StuckError("test/main is running");
        assertThat(output((seed, isStale) -> isStale && seed == 2)).doesNotContain("can fail this test")
                .containsPattern("stopped at seed 2: it took too long.*-Ddetsim.seed=2 .*-Ddetsim.races=stale");
    }

    @Test
    void aRaceInsideAnObjectHasNoStaleReads() {
        races = List.of(new Race(0, "java.util.HashMap", WRITE, WRITE));
        assertThat(output((_, isStale) -> isStale)).contains("1 data race").doesNotContainIgnoringCase("stale");
        assertThat(staleSeeds).isEmpty();
    }

    @Test
    void aTestWithoutARaceRunsNoFurtherSeed() {
        races = List.of();
        assertThat(output((_, isStale) -> isStale)).doesNotContainIgnoringCase("stale");
        assertThat(staleSeeds).isEmpty();
    }

    private String output(Outcome outcome) {
        run(outcome).assertStatistics(events -> events.succeeded(1));
        return bench.err();
    }

    private Events run(Outcome outcome) {
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                return races;
            }

            @Override
            long visits() {
                return visitsPerSeed;
            }

            @Override
            Optional<Throwable> failure(RunOptions options) throws ProcessDied {
                boolean isStale = options.races().mode() == Mode.STALE;
                if (isStale) {
                    staleSeeds.add(options.seed());
                }
                return outcome.fails(options.seed(), isStale) ? Optional.of(thrown) : Optional.empty();
            }
        };
        return bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents();
    }
}
