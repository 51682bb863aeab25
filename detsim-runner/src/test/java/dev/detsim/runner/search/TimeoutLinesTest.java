package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.trace.CounterNames;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutLinesTest {
    private static final List<String> COUNTERS =
            List.of(CounterNames.TIMEOUT + 30_000, CounterNames.TIMEOUT + 150, CounterNames.TIMEOUT + 700, "segments");

    private static FaultEvent delay(int millis) {
        return FaultEvent.steadyDelay("n1", FaultEvent.Direction.INBOUND, millis, 0, 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            149   | the delay stays under the program's timeout of 150 ms
            150   | the delay exceeds the program's timeout of 150 ms, and stays under that of 700 ms
            800   | the delay exceeds the program's timeout of 700 ms, and stays under that of 30 s
            31000 | the delay exceeds the program's timeout of 30 s
            """)
    void namesTheNearestTimeouts(int millis, String line) {
        assertThat(TimeoutLines.note(delay(millis), COUNTERS)).isEqualTo("\n    " + line);
    }

    @Test
    void saysIfTheProgramHasSetNoTimeout() {
        assertThat(TimeoutLines.note(delay(100), List.of())).contains("no timeout of the program was seen");
    }

    @Test
    void otherFaultsHaveNoNote() {
        assertThat(TimeoutLines.note(new FaultEvent(FaultKind.SLOW_LINK, 0, 1, List.of("n1"), 100), COUNTERS))
                .isEmpty();
    }
}
