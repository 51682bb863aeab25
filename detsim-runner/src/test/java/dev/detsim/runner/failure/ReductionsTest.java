package dev.detsim.runner.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.Surroundings;
import dev.detsim.runner.trial.Trial;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Of two tests in one world, the first fails by the hold-up at point 7; the second always fails, after two more hold-ups. */
class ReductionsTest {
    private static final String HOLD_UPS = "seed 8\nhold-ups listed\nhold-up at 3 for 9ns\nhold-up at 7 for 9ns\n";
    private static final Map<String, String> PLANS =
            Map.of("first", HOLD_UPS, "second", HOLD_UPS + "hold-up at 11 for 9ns\nhold-up at 12 for 9ns\n");

    private record Shop(String last) implements Subject {
        @Override
        public Class<?> type() {
            return ReductionsTest.class;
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
        public Subject endingWith(String test) {
            return new Shop(test);
        }
    }

    @Test
    void eachTestHasItsOwn() {
        var subject = new Shop("");
        var plan = new SweepPlan(Seeds.range(8, 1), RunOptions.of(8), 1, 1);
        var trial = new Trial(subject, _ -> {
        }, plan, RaceRules.OFF, Settings.DEFAULT, Surroundings.real(ReductionsTest.class), Optional.empty(),
                Searches.NONE, false);
        var found = new Reductions(trial, RunOptions.of(8), ReductionsTest::run, () -> 0)
                .of(new LinkedHashSet<>(List.of("first", "second")));
        assertThat(found).hasEntrySatisfying("first",
                less -> assertThat(less).matches(it -> it.all() == 2 && it.needed() == 1))
                .hasEntrySatisfying("second",
                        less -> assertThat(less).matches(it -> it.all() == 4 && it.needed() == 0));
        assertThat(found.get("first").plan()).contains("delay at 7 ").doesNotContain("delay at 3 ");
    }

    private static RunResult run(Subject ending, RunOptions options) {
        var test = ((Shop) ending).last();
        options.planFile().ifPresent(file -> PlanFile.write(file, PLANS.get(test)));
        var isFirst = test.equals("first");
        var fails = !isFirst || options.planFile().isPresent()
                || PlanText.of(options.plan()).contains("delay at 7 ");
        return new RunResult(8, fails ? Optional.of(new AssertionError(test)) : Optional.empty(), 1, 1, 1,
                Recording.NONE, new TreeMap<>(), List.of(), Map.of());
    }
}
