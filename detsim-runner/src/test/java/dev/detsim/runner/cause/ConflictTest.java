package dev.detsim.runner.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.shrink.RacingPair;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConflictTest {
    private static TraceEvent call(long step, String thread, String object, String call) {
        return new TraceEvent(step, step, "test", thread, Kind.ACCESS,
                new Payload.Access(!call.startsWith("get"), object, Optional.empty(),
                        object + "." + call, new StackTraceElement("Shop", thread, "Shop.java", 1)),
                TraceEvent.Reach.NONE);
    }

    private static ThreadStack stack(String thread) {
        return new ThreadStack("test", thread, 1, Optional.empty(), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ConcurrentHashMap#1 | put(1, 5) returns null            | get(1) returns 5       | true
            ConcurrentHashMap#1 | put(1, 5) returns null            | get(2) returns null    | false
            ConcurrentHashMap#1 | clear()                           | get(2) returns null    | true
            HashMap#1           | put(1, 5) returns null            | put(2, 5) returns null | true
            AtomicLong#1        | compareAndSet(1, 2) returns true  | get() returns 2        | true
            AtomicLong#1        | compareAndSet(1, 2) returns false | get() returns 0        | false
            AtomicLong#1        | get() returns 0                   | get() returns 0        | false
            """)
    void twoCallsConflictOnlyIfOneChangesWhatTheOtherUses(String object, String first, String second,
            boolean conflicts) {
        var pair = new RacingPair(stack("a"), stack("b"), RunPlan.of(0), RunPlan.of(0), List.of());

        assertThat(Conflict.of(List.of(call(2, "a", object, first), call(3, "b", object, second)), List.of(), pair)
                .isPresent()).isEqualTo(conflicts);
    }

    @Test
    void callsOnAQueueOfTheProgramNameNoVariable() {
        var poll = new Payload.Access(true, "Ring#1", Optional.empty(), "Ring#1.poll() returns 3",
                new StackTraceElement("Shop", "run", "Shop.java", 1), "Ring#1", List.of(), true);
        var events = Stream.of("a", "b")
                .map(thread -> new TraceEvent(2, 2, "test", thread, Kind.ACCESS, poll, TraceEvent.Reach.NONE)).toList();

        assertThat(Conflict.of(events, List.of(),
                new RacingPair(stack("a"), stack("b"), RunPlan.of(0), RunPlan.of(0), List.of()))).isEmpty();
    }
}
