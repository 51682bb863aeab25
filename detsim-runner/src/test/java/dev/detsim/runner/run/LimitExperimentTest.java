package dev.detsim.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.Limit;
import dev.detsim.runner.run.LimitExperiment.Outcome;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each letter stands for one seed: the test passes, has the same or another failure, or is not reached. The last letter repeats. */
class LimitExperimentTest {
    private static Optional<String> cause(List<Limit> needed, String usual, String lifted, String liftedAndDisturbed) {
        return new LimitExperiment((distance, isDisturbed, limits) -> {
            String letters = !limits.containsAll(needed) ? usual : isDisturbed ? liftedAndDisturbed : lifted;
            return List.of(Outcome.PASSED, Outcome.SAME_FAILURE, Outcome.OTHER_FAILURE, Outcome.NOT_REACHED)
                    .get("pfon".indexOf(letters.charAt(Math.min(distance, letters.length() - 1))));
        }, false).cause();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            f,       p,       p,          true
            pfpfpf,  p,       p,          true
            fnf,     pnp,     pnp,        true
            # The failure needs a disturbance, is rare, or is another one.
            p,       p,       p,          false
            fffffp,  p,       p,          false
            o,       p,       p,          false
            # The limit does not decide.
            f,       pppppf,  p,          false
            fpf,     pfp,     p,          false
            f,       pn,      p,          false
            # A bug remains behind the limit.
            f,       p,       pppppppppo, false
            f,       p,       np,         false
            """)
    void forgivesOnlyAFailureThatTheLimitDecides(String usual, String lifted, String disturbed, boolean isForgiven) {
        assertThat(cause(List.of(Limit.NO_COLLECTOR), usual, lifted, disturbed).isPresent()).isEqualTo(isForgiven);
    }

    @Test
    void namesOnlyTheLimitsThatAreNeeded() {
        assertThat(cause(List.of(Limit.NO_WORK_TIME), "f", "p", "p").orElseThrow()).contains("work to take time")
                .doesNotContain("collector");
        assertThat(cause(LimitExperiment.ALL, "f", "p", "p").orElseThrow()).contains("work to take time",
                "collector");
    }

    @Test
    void oneUnluckyRunWithTheCollectorNamesNoSecondLimit() {
        var experiment = new LimitExperiment((distance, isDisturbed, limits) -> {
            boolean isUnlucky = distance == 0 && !isDisturbed && limits.size() == 1;
            return limits.contains(Limit.NO_COLLECTOR) && !isUnlucky ? Outcome.PASSED : Outcome.SAME_FAILURE;
        }, true);

        assertThat(experiment.cause().orElseThrow()).contains("collector").doesNotContain("work to take time");
    }
}
