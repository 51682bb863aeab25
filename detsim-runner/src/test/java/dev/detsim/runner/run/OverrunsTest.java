package dev.detsim.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

class OverrunsTest {
    private static RunResult hang(RunStatus status, Map<String, Long> counters) {
        return new RunResult(0, Optional.of(new StuckError("main")), 1, 1, 1, Recording.NONE, new TreeMap<>(counters),
                List.of(), List.of(), Map.of(), List.of(), status);
    }

    @Test
    void aRunThatTheBudgetHasCutOffIsNotJudged() {
        assertThat(Overruns.withoutVerdict(hang(RunStatus.CUT_OFF, Map.of())).failure()).get()
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void aCounterOfTheTestDoesNotExcuseAHang() {
        assertThat(Overruns.withoutVerdict(hang(RunStatus.ENDED, Map.of("cut off", 1L))).failure()).get()
                .isInstanceOf(StuckError.class);
    }
}
