package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.explain.shrink.Cause;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.sweep.LostSeed;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NeededDelayTest {
    @Test
    void aDelayInALibraryIsNamedByTheLineThatCallsIt() {
        var library = new StackTraceElement("org.mockito.Invocations", "add", "Invocations.java", 40);
        var own = new StackTraceElement("com.acme.ListenerTest", "notifies", "ListenerTest.java", 20);
        var delay = new TraceEvent(1, 1, "test", "notifier", Kind.HOLD_UP,
                new Payload.Delay(2_000_000, false,
                        new Location(Optional.empty(), Optional.of(library), Optional.of(own))),
                TraceEvent.Reach.NONE);
        var trigger = new Reduction(1, 1, 0, 0, List.of(), List.of(), List.of(delay), LostSeed.result(1, ""), "", true,
                Cause.UNKNOWN);

        assertThat(NeededDelay.of(trigger).map(Diagnosis::text))
                .contains("needs a delay (2 ms at ListenerTest.notifies(ListenerTest.java:20))");
    }
}
