package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.ThreadStack;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.shrink.RacingPair;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConflictTest {
    private static final Pattern CALL = Pattern.compile("(\\w+)\\((.*)\\)(?: returns (.*))?");

    /** Creates the event of a call such as {@code put(1; 5) returns null}. Its action is not that text, so only the typed call can decide. */
    private static TraceEvent call(long step, String thread, String object, String text) {
        var parts = CALL.matcher(text).results().findFirst().orElseThrow();
        var arguments = Pattern.compile("; ").splitAsStream(parts.group(2)).filter(each -> !each.isEmpty()).toList();
        var call = new Payload.Access.Call(parts.group(1), arguments, Optional.ofNullable(parts.group(3)));
        return new TraceEvent(step, step, "test", thread, Kind.ACCESS,
                new Payload.Access(!text.startsWith("get"), object, Optional.empty(), "a call",
                        new StackTraceElement("Shop", thread, "Shop.java", 1), object, List.of(), false,
                        Optional.of(call)),
                TraceEvent.Reach.NONE);
    }

    private static ThreadStack stack(String thread) {
        return new ThreadStack("test", thread, 1, Optional.empty(), List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ConcurrentHashMap#1 | put(1; 5) returns null            | get(1) returns 5       | true
            ConcurrentHashMap#1 | put(1; 5) returns null            | get(2) returns null    | false
            ConcurrentHashMap#1 | put("a, b"; 5) returns null       | get("a, c") returns 1  | false
            ConcurrentHashMap#1 | remove(1) returns null            | get(1) returns null    | false
            ConcurrentHashMap#1 | putAll(HashMap#2)                 | get(2) returns null    | true
            ConcurrentHashMap#1 | clear()                           | get(2) returns null    | true
            HashMap#1           | put(1; 5) returns null            | put(2; 5) returns null | true
            AtomicLong#1        | compareAndSet(1; 2) returns true  | get() returns 2        | true
            AtomicLong#1        | compareAndSet(1; 2) returns false | get() returns 0        | false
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
                new StackTraceElement("Shop", "run", "Shop.java", 1), "Ring#1", List.of(), true, Optional.empty());
        var events = Stream.of("a", "b")
                .map(thread -> new TraceEvent(2, 2, "test", thread, Kind.ACCESS, poll, TraceEvent.Reach.NONE)).toList();

        assertThat(Conflict.of(events, List.of(),
                new RacingPair(stack("a"), stack("b"), RunPlan.of(0), RunPlan.of(0), List.of()))).isEmpty();
    }
}
