package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.plan.PropertyRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

class PropertyJudgeTest {
    /** With five rejections for each check, jqwik fails a property from 858 rejected inputs of 1,000. */
    @ParameterizedTest
    @CsvSource({"1000, 857, passes", "1000, 858, fails", "100, 85, passes", "100, 88, warns", "100, 97, fails",
        "3, 3, warns", "7, 7, fails"})
    void aPartialSweepFailsOnlyIfItClearlyRejectsTooMuch(int seeds, int rejected, String expected) {
        var judge = new PropertyJudge(new PropertyRules(1000, Optional.empty(), 5, true, (_, _) -> Optional.empty()));
        for (int seed = 0; seed < seeds; seed++) {
            Optional<Throwable> abort = seed < rejected ? Optional.of(new TestAbortedException()) : Optional.empty();
            judge.add(new RunResult(seed, abort, 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), Map.of()));
        }

        var warnings = new ArrayList<String>();
        boolean hasFailed = judge.failure(warnings::add).isPresent();

        assertThat(hasFailed ? "fails" : warnings.isEmpty() ? "passes" : "warns").isEqualTo(expected);
    }
}
