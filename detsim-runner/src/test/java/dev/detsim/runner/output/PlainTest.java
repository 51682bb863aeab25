package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.EventTable;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.explain.CausalChain;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a test says may be cut in the middle of a character, coloured, or as long as a file. */
class PlainTest {
    @Test
    void xmlCanHaveAllOfAReport() {
        assertThat(Plain.text("\uD83D, \uFFFE, \uFFFF, 😀, \u001b[31mred\u001b[0m, \u0007\r\n\tend"))
                .isEqualTo("\uFFFD, \uFFFD, \uFFFD, 😀, red, \\u0007\n\tend");
    }

    @Test
    void aTimelineKeepsItsColumnsWhateverThreadsAreCalled() {
        var events = List.of(event("a\nb\t\u001b[31m", Kind.STEP, new Payload.ThreadStarted()),
                event("main", Kind.OUTPUT, new Payload.Text("x".repeat(5_000_000))));
        assertThat(EventTable.full(events).lines()).satisfiesExactly(
                named -> assertThat(named).endsWith("n/a\\nb\\t\\u001b[31m  starts"),
                printed -> assertThat(printed).hasSizeLessThan(1100).endsWith("x … and 4,999,008 more characters"));
        assertThat(Timeline
                .brief(events.stream().map(event -> new CausalChain.Row(event, false, Optional.empty())).toList())
                .lines()).satisfiesExactly(
                        named -> assertThat(named).endsWith("n/a\\nb\\t\\u001b[31m  starts"),
                        printed -> assertThat(printed).hasSizeLessThan(220).contains("prints: x", "x … x"));
    }

    private static TraceEvent event(String thread, Kind kind, Payload payload) {
        return new TraceEvent(1, 1, "n", thread, kind, payload, TraceEvent.Reach.NONE);
    }

    @Test
    void causesAreReadableToo() {
        var broken = new IllegalStateException("half \uD83D", new IllegalArgumentException("cause \uFFFE"));
        broken.getCause().addSuppressed(broken);
        var error = ReportError.of("summary \uD83D", "report \uD83D", broken);
        assertThat(error).hasMessage("summary \uFFFD").hasToString("report \uFFFD");
        assertThat(error.getCause()).hasToString("java.lang.IllegalStateException: half \uFFFD");
        assertThat(error.getCause().getStackTrace()).isEqualTo(broken.getStackTrace());
        assertThat(error.getCause().getCause()).hasToString("java.lang.IllegalArgumentException: cause \uFFFD");
    }

    @Test
    void anExceptionThatIsReadableStaysItself() {
        var fine = new IllegalStateException("two\nlines");
        assertThat(ReportError.of("summary", "report", fine)).cause().isSameAs(fine);
    }
}
