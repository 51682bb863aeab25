package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.race.RaceRules;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Defaults;
import dev.detsim.runner.session.SubjectRunner;
import dev.detsim.tests.junit.SeveralTests;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FlakySearchRerunTest {
    private static final Map<String, String> OPTIONS =
            Map.of("detsim.hunt", "1m", "detsim.parallel", "1", "detsim.explain", "0");

    /** The tests fail in the seeds 2, 3 and 4. A sweep starts no seed once only the time of two is left. */
    @Test
    void aRerunReachesTheFailingSeedsEvenIfItsTimeIsUp() throws Exception {
        assertThat(failedIfTimeIsUpAfter(1)).isEmpty();
        assertThat(failedIfTimeIsUpAfter(8)).containsExactly("early", "hanging", "late");
        assertThat(failedIfTimeIsUpAfter(1)).containsExactly("early", "hanging", "late");
    }

    private static List<String> failedIfTimeIsUpAfter(int seeds) throws Exception {
        var options = Knobs.read(new KnobSource(name -> Optional.ofNullable(OPTIONS.get(name)), Set.of(), Map.of()));
        var machine = new TimedMachine();
        machine.runTime = Duration.ofMinutes(1).dividedBy(seeds);
        var settings = Settings.of(options);
        try (var runner =
                new SubjectRunner(machine.surroundings(), settings, true, settings.plainTests().flakySearch())) {
            var defaults = Defaults.ofPlainTest(100, 100, RaceRules.OFF);
            runner.prepare(new SeveralTests(), defaults);
            var session = runner.open(_ -> true, () -> false);
            session.runPlain(new SeveralTests(), defaults, 1);
            return session.finish().tests().entrySet().stream().filter(test -> test.getValue().outcome().isFailed())
                    .map(Map.Entry::getKey).sorted().toList();
        }
    }
}
