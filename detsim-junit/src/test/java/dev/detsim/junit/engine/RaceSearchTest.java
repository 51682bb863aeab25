package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Race;
import dev.detsim.Race.Access;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules.Mode;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.tests.junit.Samples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.Events;

/** After a sweep that passes, another JVM looks for data races; what becomes of them is the user's choice. */
class RaceSearchTest {
    private static final String NOTICE = """
            detsim: Samples$Outcomes.passes: 1 data race: two threads access the same memory without a happens-before \
            relationship
              com.example.Hits.count (seed 0):
                test/b writes at com.example.Hits.hit(Hits.java:7)
                test/a reads at com.example.Hits.hit(Hits.java:7)
            """;
    private final Bench bench = new Bench();

    @Test
    void aRaceIsToldOnce() {
        run().assertStatistics(events -> events.succeeded(1));
        assertThat(bench.err()).containsOnlyOnce(NOTICE);
        assertThat(bench.jvms.lookedForRaces).containsExactly(Conditions.SEES_RACES_SOON);
        assertThat(bench.worlds.runs).extracting(run -> run.races().mode()).hasSize(20).containsOnly(Mode.OFF);
    }

    @Test
    void aRaceFailsTheTestWhereItMustHaveNone() {
        bench.parameters.put("detsim.races", "fail");
        run().assertStatistics(events -> events.failed(1));
        assertThat(bench.err()).doesNotContain("data race");
    }

    @Test
    void aLongSeedGetsTheBetterCompiler() {
        bench.tick = Duration.ofHours(1).toNanos();
        run();
        assertThat(bench.jvms.lookedForRaces).containsExactly(Conditions.SEES_RACES);
    }

    @Test
    void aReplayDoesNotWaitForThat() {
        bench.parameters.putAll(Map.of("detsim.races", "notice", "detsim.seed", "3"));
        run().assertStatistics(events -> events.succeeded(1));
        assertThat(bench.jvms.lookedForRaces).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"notice, 40, false", "fail, 1, false", "fail, 40, true"})
    void aSearchThatTheBudgetEndsIsIncomplete(String races, int secondsPerSeed, boolean isIncomplete) {
        bench.parameters.putAll(Map.of("detsim.races", races, "detsim.budget", "60s", "detsim.seeds", "50"));
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                bench.clocks.advance(Duration.ofSeconds(secondsPerSeed));
                return List.of();
            }
        };
        bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents()
                .assertStatistics(all -> all.succeeded(1));
        assertThat(bench.err().contains("races: out of time after 2 runs")).as(bench.err()).isEqualTo(isIncomplete);
    }

    /** Where a test must have no race, it must be known that it has none. */
    @ParameterizedTest
    @CsvSource({"notice, 0", "fail, 1"})
    void aJvmThatDoesNotStartIsSaid(String races, int failed) {
        bench.parameters.put("detsim.races", races);
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                throw new IllegalStateException("no memory is left");
            }
        };
        var events = bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents();
        events.assertStatistics(all -> all.failed(failed));
        var said = bench.err() + events.failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)).toList();
        assertThat(said).containsOnlyOnce("data race detection did not run: no memory is left");
    }

    /** The detector's JVM lacks the state of the test's JVM, so a failure there counts only if it repeats here. */
    @ParameterizedTest
    @CsvSource({"notice, false, 0", "notice, true, 1", "fail, false, 1"})
    void aSeedThatFailsInTheDetectorsJvmRunsAgain(String races, boolean failsHereToo, int failed) {
        bench.parameters.put("detsim.races", races);
        bench.jvms = new FakeProcesses(bench) {
            @Override
            Optional<Throwable> failure(RunOptions options) {
                return Optional.of(new AssertionError("not configured"));
            }
        };
        bench.runner = (options, body) -> failsHereToo && !bench.jvms.lookedForRaces.isEmpty()
                ? bench.worlds.run(options, body).failedBy(new AssertionError("second run"))
                : bench.worlds.run(options, body);
        bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents()
                .assertStatistics(all -> all.failed(failed));
        assertThat(bench.err().contains("fails only in the detector's JVM")).isEqualTo(failed == 0);
    }

    /** Seed 1 ends only after seed 3 has started, for which seed 2 must have ended beside it. */
    @Test
    void seedsRunInParallelAndAreReportedInTheirOrder() {
        bench.parameters.putAll(Map.of("detsim.races", "fail", "detsim.parallel", "2"));
        var thirdHasStarted = new CompletableFuture<Boolean>();
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                if (seed == 3) {
                    thirdHasStarted.complete(true);
                } else if (seed == 1) {
                    assertThat(thirdHasStarted).succeedsWithin(Duration.ofMinutes(1));
                }
                return seed == 0 ? List.of() : List.of(race(seed));
            }
        };
        var failed = bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents().failed();
        assertThat(failed.stream().map(event -> event.getRequiredPayload(TestExecutionResult.class))).singleElement()
                .asString().contains("com.example.Hits.count (seed 1)");
    }

    @Test
    void aSlowCheckShowsItsProgress() {
        bench.parameters.put("detsim.progress", "10s");
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                bench.clocks.advance(Duration.ofSeconds(11));
                return List.of();
            }
        };
        bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim"));
        assertThat(bench.err()).contains("detsim: Samples$Outcomes.passes: race detection: 1 of 2 seeds");
    }

    @Test
    void theReportSaysWhatALongSeedHasLeftOut(@TempDir Path directory) {
        var report = directory.resolve("report.json");
        bench.parameters.put("detsim.report", report.toString());
        bench.jvms = new FakeProcesses(bench) {
            @Override
            long visits() {
                return 30_000_000;
            }
        };
        bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim"));
        assertThat(report).content().containsPattern("\"races\",\\s*\"status\": \"complete\",\\s*\"runs\": 1,")
                .contains("the detector recorded 10% of all", "further seeds, which cost too much");
    }

    private Events run() {
        bench.jvms = new FakeProcesses(bench) {
            @Override
            List<Race> races(long seed) {
                return List.of(race(seed));
            }
        };
        return bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents();
    }

    private static Race race(long seed) {
        var place = "com.example.Hits.hit(Hits.java:7)";
        return new Race(seed, "com.example.Hits.count", new Access("test/b", place, true),
                new Access("test/a", place, false));
    }
}
