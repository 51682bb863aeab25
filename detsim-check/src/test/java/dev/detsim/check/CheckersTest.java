package dev.detsim.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One small history for each anomaly, and the histories next to them that are valid. A history is a list of operations that follow each other.
 * Each has a client's letter, then {@code +} and a number for a write, or {@code =} and the results for a read. A write ends with {@code ?} if its
 * outcome is unknown, and with {@code !} if it failed.
 */
class CheckersTest {

    private static <I, O> History<I, O> history(String text, LongFunction<I> write, I read,
            Function<List<Long>, O> output) {
        var history = new History<I, O>(InstantSource.fixed(Instant.EPOCH));
        for (String word : text.split(" ", -1)) {
            var numbers = Pattern.compile("-?\\d+").matcher(word).results().map(found -> Long.valueOf(found.group()))
                    .toList();
            boolean isWrite = word.charAt(1) == '+';
            var invocation = history.invoke(word.substring(0, 1), isWrite ? write.apply(numbers.getFirst()) : read);
            if (word.endsWith("!")) {
                invocation.fail();
            } else if (!word.endsWith("?")) {
                invocation.ok(output.apply(numbers));
            }
        }
        return history;
    }

    private static History<SetOp, List<Long>> set(String text) {
        return history(text, SetOp.Add::new, new SetOp.Read(), numbers -> numbers);
    }

    private static History<QueueOp, List<Long>> messages(String text) {
        return history(text, QueueOp.Send::new, new QueueOp.Receive(), numbers -> numbers);
    }

    private static String kinds(List<Anomaly> anomalies) {
        return anomalies.isEmpty() ? "none" : anomalies.stream().map(Anomaly::kind).collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a+1 a+2 b=1; lost
            a+1 a+2? a+3! b=1; none
            a+1 a+2? b=1,2; none
            a+1 b= a+2 a=1,2; none
            a+1 b= b=1; none
            a+1 b= a=1; lost
            a+1? b=1 b=; lost
            a+1 b= a+2?; lost
            a+1; lost
            a+1! b=1; unexpected
            b=1 a+1 b=1; unexpected
            a+1 b=1,9; unexpected
            a+1 b=1,1; duplicate""")
    void set(String text, String expected) {
        assertThat(kinds(SetChecker.check(set(text)))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a+1 b=; AT_LEAST_ONCE; NONE; lost; lost
            a+1; EXACTLY_ONCE; NONE; lost; lost
            a+1 b=; AT_MOST_ONCE; NONE; none; none
            a+1? b=; EXACTLY_ONCE; NONE; none; none
            a+1? b=1 c=; EXACTLY_ONCE; NONE; none; lost
            a+1 b=1 c=1; EXACTLY_ONCE; NONE; duplicate; none
            a+1 b=1 b=1; AT_MOST_ONCE; NONE; duplicate; duplicate
            a+1 a+2 b=1,2 b=1; AT_LEAST_ONCE; TOTAL; none; none
            a+1 a+2 b=2,1; EXACTLY_ONCE; NONE; none; none
            a+1 a+2 b=2 b=1; EXACTLY_ONCE; PER_SENDER; reordered; reordered
            a+1? a+2 b=2,1; EXACTLY_ONCE; TOTAL; none; none
            a+1 c+2 b=2,1; EXACTLY_ONCE; PER_SENDER; none; none
            a+1 c+2 b=2,1; EXACTLY_ONCE; TOTAL; reordered; reordered
            a+1? a+2? b=1,2 c=2,1; AT_LEAST_ONCE; TOTAL; none; reordered
            a+1? a+2? a+3? b=1,2 c=2,3 d=3,1; AT_MOST_ONCE; TOTAL; duplicate; reordered
            a+1 a+2 a+3? b=2,3 c=3,1; AT_MOST_ONCE; TOTAL; duplicate; reordered
            a+1! b=1; AT_LEAST_ONCE; NONE; unexpected; unexpected
            b=7; AT_MOST_ONCE; NONE; unexpected; unexpected""")
    void queueAndLog(String text, Delivery delivery, Ordering ordering, String ofQueue, String ofLog) {
        assertThat(kinds(QueueChecker.checkQueue(messages(text), delivery, ordering))).isEqualTo(ofQueue);
        assertThat(kinds(QueueChecker.checkLog(messages(text), delivery, ordering))).isEqualTo(ofLog);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a+3 b=2,8; none
            a+3 b=2,5; wrong total
            a+6 b=-1,11; negative balance
            b=10; wrong accounts""")
    void bank(String text, String expected) {
        var history = CheckersTest.<BankOp, List<Long>>history(text, amount -> new BankOp.Transfer(0, 1, amount),
                new BankOp.Read(), numbers -> numbers);

        assertThat(kinds(BankChecker.check(history, 2, 10))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a+2 a+3? b=2 b=5; none
            a+2 b=1; too low
            a+2 a+3! b=5; too high
            b=2 a+2; too high
            a+2 a+-3? b=2 b=-1; none
            a+2 a+-3? b=-1 b=2; impossible value
            a+2? b=1; impossible value
            a+1? b=1 b=0; too low
            a+1? b=1 a+1 b=1; too low
            a+2 a+-3 b=2; too high""")
    void counter(String text, String expected) {
        var history =
                CheckersTest.<CounterOp, Long>history(text, CounterOp.Add::new, new CounterOp.Read(), List::getFirst);

        assertThat(kinds(CounterChecker.check(history))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"a=1 b=? b=2; none", "a=1 b=2 b=1; duplicate"})
    void uniqueIds(String text, String expected) {
        assertThat(kinds(UniqueIdChecker.check(history(text, n -> "", "next", List::getFirst)))).isEqualTo(expected);
    }

    /** A read of 1 is a successful acquire, and a write is a release. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            a=1 b=0 a+0 b=1 b+0; none
            a=1 b=1 a+0; two holders
            a=1 a+0? b=1; none
            a=1 a+0! b=1 a+0; two holders
            a=1 b=1 b+0; none
            a=1 b=1 b+0 a=1 a+0; none
            a=? b=1 b+0; none""")
    void lock(String text, String expected) {
        var history = history(text, n -> LockOp.RELEASE, LockOp.ACQUIRE, numbers -> numbers.getFirst() == 1);

        assertThat(kinds(LockChecker.check(history))).isEqualTo(expected);
    }

    @Test
    void anExplanationHasOnlyTheOperationsThatMatter() {
        assertThatThrownBy(() -> Anomaly.assertNone(SetChecker.check(set("a+1 a+2 b+3! a+4 c=1,3,4")))).hasMessage("""
                unexpected: 3 was read, although its write failed
                  b: add 3 -> failed [4.., from 00:00:00.000]
                  c: read -> [1, 3, 4] [7..8, 00:00:00.000 to 00:00:00.000]
                lost: a final read lacks the element 2 (missing elements: 1 of 3)
                  a: add 2 -> ok [2..3, 00:00:00.000 to 00:00:00.000]
                  c: read -> [1, 3, 4] [7..8, 00:00:00.000 to 00:00:00.000]""");
    }

    @Test
    void aNumberThatIsWrittenTwiceIsAnError() {
        assertThatThrownBy(() -> SetChecker.check(set("a+1? a+1 a=1"))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("[add 1] twice");
    }

    @Property(seed = "71", tries = 200)
    void historiesOfCorrectSystemsPass(@ForAll long seed, @ForAll @IntRange(min = 1, max = 200) int size) {
        ModelSystems.checks()
                .forEach((name, histories) -> assertThat(histories.apply(seed, size).get()).as(name).isEmpty());
        assertThat(Linearizability.anomalies(ModelSystems.keyValue(seed, size), new KeyValueModel())).isEmpty();
    }

    @Property(seed = "71", tries = 50)
    void aStaleReadAfterALongHistoryIsReducedToThreeOperations(@ForAll long seed) {
        var history = ModelSystems.keyValue(seed, 300);
        var first = history.invoke("a", new KeyValueOp.Put("k0", "old"));
        first.ok(new Reply.Done());
        history.run("b", new KeyValueOp.Get("k0"), () -> new Reply.Value("old"));
        history.run("b", new KeyValueOp.Put("k0", "new"), Reply.Done::new);
        history.run("b", new KeyValueOp.Put("k1", "other"), Reply.Done::new);
        history.run("c", new KeyValueOp.Get("k0"), () -> new Reply.Value("old"));

        assertThat(Linearizability.anomalies(history, new KeyValueModel())).singleElement().satisfies(
                anomaly -> assertThat(anomaly.operations()).hasSize(3).endsWith(first.number() + 4,
                        first.number() + 8));
    }
}
