package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DeadlockError;
import dev.detsim.InvariantViolation;
import dev.detsim.TimeLimitError;
import dev.detsim.UncaughtError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The line {@code failure} of a plan, and the exceptions that it accepts. */
class StatedFailureTest {
    private static Throwable thrown(Throwable exception, String type, String method, int line) {
        exception.setStackTrace(new StackTraceElement[] {new StackTraceElement("org.junit.Assert", "fail", null, 9),
            new StackTraceElement(type, method, "Desk.java", line)});
        return exception;
    }

    private static Throwable failed(String message) {
        return thrown(new AssertionError(message), "com.example.Desk", "take", 1);
    }

    private static Optional<StatedFailure> headline(String comment) {
        return PlanText.parse("# passing since 2026-01-01\n# " + comment + "\n# hash 0123456789abcdef\nseed 1")
                .failure();
    }

    @Test
    void namesTheClassTheMethodAndTheFirstLine() {
        assertThat(StatedFailure.of(failed("\n2 seats sold\nto alice")))
                .hasToString("java.lang.AssertionError in com.example.Desk.take: 2 seats sold");
    }

    @Test
    void survivesMovedLinesAndRenumberedLambdas() {
        StatedFailure stated = StatedFailure.of(thrown(new Error("full"), "com.example.Desk$1", "lambda$take$0", 5));

        assertThat(stated.matches(thrown(new Error("full"), "com.example.Desk$2", "lambda$take$3", 50))).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expected: <0> but was: <-1>           | expected: <alice> but was: <[1, 2]> | true
            n1 lost 1 write after 1.5 s           | n12 lost 3,000 writes after 20 ms   | true
            lost [a] of "x" in Store@1f           | lost [b, c] of "y" in Store@abc     | true
            balance 10 of 1, 2                    | balance -20 of 7                    | true
            overbooked                            | refunded twice                      | false
            node 1 lost a write                   | node 1 has two leaders              | false
            invariant [one leader] does not hold  | invariant [no loss] does not hold   | false
            [seats] expected: 0                   | [money] expected: 0                 | false
            overbooked                            | ''                                  | false
            """)
    void comparesTheWordsOfAMessageButNotItsValues(String saved, String now, boolean isSame) {
        assertThat(StatedFailure.of(failed(saved)).matches(failed(now))).isEqualTo(isSame);
    }

    @Test
    void anotherClassOrMethodIsAnotherFailure() {
        StatedFailure stated = StatedFailure.of(failed("full"));
        Throwable renamed = thrown(new AssertionError("full"), "com.example.Desk", "book", 1);
        Throwable otherClass = thrown(new Error("full"), "com.example.Desk", "take", 1);

        assertThat(new Throwable[] {renamed, otherClass}).noneMatch(stated::matches);
    }

    @Test
    void anUncaughtExceptionMayComeFromAnotherThread() {
        StatedFailure stated = StatedFailure.of(new UncaughtError("east", "reader", failed("full")));

        assertThat(stated.matches(new UncaughtError("west", "the writer", failed("full")))).isTrue();
        assertThat(stated.matches(new UncaughtError("east", "reader", failed("empty")))).isFalse();
    }

    @Test
    void theHeadlineOfAnOlderPlanStatesItsFailure() {
        assertThat(headline("java.lang.AssertionError: Expecting actual: 5 to be less than: 3").orElseThrow()
                .matches(failed("\nExpecting actual:\n  7\nto be less than:\n  3"))).isTrue();
        assertThat(headline("deadlock: no thread is ready and no timer is pending").orElseThrow()
                .matches(new DeadlockError("threads"))).isTrue();
        assertThat(headline("the time limit of PT1M (virtual time) is over").orElseThrow()
                .matches(new TimeLimitError(Duration.ofMinutes(1), ""))).isTrue();
        assertThat(headline("invariant [one leader] does not hold after step 5").orElseThrow()
                .matches(new InvariantViolation("one leader", 70))).isTrue();
    }

    @Test
    void otherCommentsStateNothing() {
        assertThat(headline("Note: keep this plan")).isEmpty();
        assertThat(PlanText.parse("# java.lang.AssertionError: handwritten\nseed 1").failure()).isEmpty();
    }

    @Test
    void aWrongLineIsNamed() {
        assertThatThrownBy(() -> PlanText.parse("failure of the disk")).hasMessageContaining("expected failure CLASS");
        assertThatThrownBy(() -> PlanText.parse("failure A\nfailure B")).hasMessageContaining("already sets [failure]");
    }

    @Property(seed = "66", tries = 500)
    void anyMessageIsReadBackAndMatchesItself(@ForAll("messages") String message) {
        Throwable thrown = failed(message);
        RunPlan plan = RunPlan.of(1).stating(Optional.of(StatedFailure.of(thrown)));
        String file = new String(PlanText.of(plan).getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);

        assertThat(PlanText.parse(file)).isEqualTo(plan);
        assertThat(plan.failure().orElseThrow().matches(thrown)).isTrue();
    }

    @Provide
    Arbitrary<String> messages() {
        return Arbitraries.of(" ", " ", "seat", "s", "ms", "12", "-", ",", ":", "\n", "\r", "\0", "\uD800", "\u2028",
                "[", "]", "<", ">", "\"", "#", "@", "字", "a rather long phrase").list().ofMaxSize(60)
                .map(parts -> String.join("", parts));
    }
}
