package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import dev.detsim.FaultKind;
import dev.detsim.Leftover;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Probe;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import java.io.Serializable;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** What goes to another JVM and back arrives as it was sent. */
class CodecTest {
    /** Whatever options there are, and will be: all are sent. */
    @Test
    void optionsOfARun() throws Exception {
        var options =
                RunOptions.of(-4).recorded(new RecordingPlan(7, Optional.of("events.tsv"))).probed(Probe.look(9, 3));
        assertThat(sent(options)).isEqualTo(options);
    }

    /** An option that nobody has thought of yet. */
    record Option(double share, List<Duration> pauses, Set<FaultKind> kinds, Optional<Option> next, Class<?> type) {
    }

    @Test
    void anOptionNeedsNoFurtherCode() throws Exception {
        var option = new Option(0.5, List.of(Duration.ofMillis(3)), EnumSet.of(FaultKind.KILL),
                Optional.of(new Option(-0.0, List.of(), Set.of(), Optional.empty(), int[].class)), CodecTest.class);
        assertThat(sent(option)).isEqualTo(option);
    }

    @Test
    void subjects() throws Exception {
        record Method(Class<?> type, java.lang.reflect.Method method) {
        }
        var method = new Method(CodecTest.class, CodecTest.class.getDeclaredMethod("subjects"));
        assertThat(sent(method)).isEqualTo(method);
    }

    /** Its name is sent, and nothing of it runs. */
    @Test
    void classesAreNotInitialised() throws Exception {
        record Holder(Class<?> type) {
        }
        assertThat(sent(new Holder(Explosive.class))).isEqualTo(new Holder(Explosive.class));
    }

    /** Cannot be initialised. */
    @SuppressWarnings("serial")
    static final class Explosive implements Serializable {
        private static final long serialVersionUID = Long.parseLong("no number");
    }

    @Test
    void results() throws Exception {
        var fold =
                new Fold(2, -3, Kind.OUTPUT, "\"x\\n\"", new Fold.Place(1, 5, "n/main", List.of("A.b(A.java:1)", "C")));
        var bare = new Fold(3, 4, Kind.STEP, "1, 2", new Fold.Place(1, 5, "", List.of()));
        var folds = new Folds(3, new Folds.Marks(0, 1, List.of(0L, -1L, 2L)), List.of(fold, bare));
        var event = new TraceEvent(1, 2, "n", "", Kind.DISK, "two\nlines");
        var result = new RunResult(-7, Optional.empty(), 10, 20, -30, new Recording(List.of(event), 9, folds),
                new TreeMap<>(Map.of("a b", 1L, "c", -2L)), List.of(new Leftover("n/t", "BLOCKED\n  at A")), Map.of());
        assertThat(sent(result)).isEqualTo(result);
    }

    @Test
    void whatWasThrownLooksTheSame() throws Exception {
        var cause = new IllegalArgumentException("cause\nof two lines");
        var thrown = new IllegalStateException("broken", cause);
        thrown.addSuppressed(new RuntimeException());
        var arrived = arrived(thrown);
        assertThat(arrived).hasToString(thrown.toString()).hasMessage(thrown.toString());
        assertThat(arrived.getStackTrace()).extracting(StackTraceElement::getMethodName)
                .isEqualTo(List.of(thrown.getStackTrace()).stream().map(StackTraceElement::getMethodName).toList());
        assertThat(arrived.getCause()).hasToString(cause.toString());
        assertThat(arrived.getSuppressed()).singleElement().hasToString("java.lang.RuntimeException");
    }

    @Test
    void circlesOfCausesAreCut() throws Exception {
        var one = new RuntimeException("one");
        var two = new RuntimeException("two", one);
        one.initCause(two);
        assertThat(arrived(one).getCause().getCause()).isNull();
    }

    @Test
    void whatEnginesAndToolsLookAtKeepsItsType() throws Exception {
        var error = new AssertionFailedError("differs", "a", "b", new RuntimeException("why"));
        assertThat(arrived(error)).isInstanceOf(AssertionFailedError.class).hasMessage("differs")
                .satisfies(arrived -> assertThat(((AssertionFailedError) arrived).getExpected()
                        .getStringRepresentation()).isEqualTo("a"));
        assertThat(arrived(new AssertionFailedError("no values")))
                .hasToString(new AssertionFailedError("no values").toString());
        assertThat(arrived(new TestAbortedException("not here"))).isInstanceOf(TestAbortedException.class);
        assertThat(arrived(new EscapeError("java.lang.Runtime.exec", "do without"))).isInstanceOfSatisfying(
                EscapeError.class, arrived -> assertThat(arrived.call()).isEqualTo("java.lang.Runtime.exec"));
    }

    private static Throwable arrived(Throwable thrown) throws Exception {
        return sent(
                new RunResult(1, Optional.of(thrown), 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), Map.of()))
                .failure().orElseThrow();
    }

    @SuppressWarnings("unchecked")
    private static <T> T sent(T value) throws Exception {
        return (T) Codec.decoded(Codec.encoded(value));
    }
}
