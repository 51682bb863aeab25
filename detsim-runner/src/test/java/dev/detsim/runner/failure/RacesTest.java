package dev.detsim.runner.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.summary.Diagnosis.Category;
import dev.detsim.runner.sweep.RealClocks;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.runner.trial.Trial;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Ten failing seeds are searched for races after the budget is spent. Each search makes one run of 8 s. */
class RacesTest {
    private static final int SEEDS = 10;
    private static final RunResult PASSED =
            new RunResult(8, Optional.empty(), 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), Map.of());

    private int runs;

    private record PlainTest() implements Subject {
        @Override
        public Class<?> type() {
            return RacesTest.class;
        }

        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            throw new AssertionError("no world is made");
        }

        @Override
        public boolean isOrdinary() {
            return true;
        }
    }

    private final class Clocks implements RealClocks {
        @Override
        public long nanos() {
            return Duration.ofSeconds(8).toNanos() * runs;
        }

        @Override
        public long cpuNanos() {
            return nanos();
        }

        @Override
        public OptionalLong settledHeap() {
            return OptionalLong.empty();
        }
    }

    private void search(Map<String, String> options) {
        var real = Surroundings.real(RacesTest.class);
        var around = new Surroundings(real.runner(), real.jvms(), new Clocks(), real.console(), Map.of(),
                new Properties(), real.start(), real.replays());
        var settings =
                around.settings(around.options(name -> Optional.ofNullable(options.get(name)), options.keySet()));
        var trial = new Trial(new PlainTest(), _ -> {
        }, new SweepPlan(Seeds.range(8, 1), RunOptions.of(8), 1, 1), RaceRules.OFF, settings, around, Optional.empty(),
                Searches.NONE, true);
        var budget = new Budget(around.jvms(), Duration.ZERO);
        var grouping = new Grouping(trial, new ReportedCauses(), Set.of("test"), Set.of());

        for (int seed = 0; seed < SEEDS; seed++) {
            new Races(trial, budget, (_, _) -> {
                runs++;
                return PASSED;
            }, FoundFailure.of(PASSED, List.of(), Map.of()), grouping)
                    .complete(Map.of("test", Category.THREAD_SWITCH.alone()), Map.of());
        }
    }

    @Test
    void allSeedsTogetherExceedTheLimitOfTheUserOnce() {
        search(Map.of("detsim.explain", "1s"));
        assertThat(runs).isEqualTo(3);
    }

    @Test
    void byDefaultEachSeedIsSearched() {
        search(Map.of());
        assertThat(runs).isEqualTo(SEEDS);
    }
}
