package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.race.RaceRules;
import dev.detsim.junit.engine.TimedMachine;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.session.SubjectRunner;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.engine.JupiterTestEngine;

/** Two plain classes that need all their seeds. Each run takes a second, and the first of each class 20 s more. */
class MeasuredTimeTest {
    private final TimedMachine machine = new TimedMachine();
    private final Map<String, String> options =
            new HashMap<>(Map.of("detsim.all", "true", "detsim.parallel", "1", "detsim.progress", "0"));

    @Test
    void theEstimateComesFromWarmRuns() {
        assertThat(run()).containsSubsequence("ran 2 classes once in 42 s", "The rest takes about 16 s");
    }

    @Test
    void aSlowFirstSeedCostsAClassNoneOfItsOthers() {
        options.put("detsim.budget", "60s");

        assertThat(run()).contains("One: ran 10 of 10 seeds", "Other: ran 10 of 10 seeds");
    }

    private String run() {
        machine.loadingTime = Duration.ofSeconds(20);
        var source = new KnobSource(name -> Optional.ofNullable(options.get(name)), Set.of(), Map.of());
        var defaults = Defaults.ofPlainTest(10, 1, RaceRules.OFF);
        try (var runner = new SubjectRunner(machine.surroundings(), Settings.of(Knobs.read(source)))) {
            var classes = Stream.of(One.class, Other.class)
                    .<Subject>map(type -> new SuiteClass(TestUnit.ofClass(JupiterTestEngine.class), type, List.of(),
                            Map.of(), false, Optional.empty(), new SuiteClass.Order(List.of(), Optional.empty())))
                    .toList();
            runner.survey().run(() -> classes, List::of, defaults, () -> false);
            classes.forEach(each -> runner.run(each, defaults, _ -> false));
        }
        return machine.printed();
    }

    static class One {
        @Test
        void startsAThread() throws InterruptedException {
            Thread.ofPlatform().start(() -> {}).join();
        }
    }

    static class Other extends One {
    }
}
