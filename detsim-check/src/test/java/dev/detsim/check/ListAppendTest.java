package dev.detsim.check;

import static dev.detsim.check.Isolation.READ_COMMITTED;
import static dev.detsim.check.Isolation.READ_UNCOMMITTED;
import static dev.detsim.check.Isolation.SERIALIZABLE;
import static dev.detsim.check.Isolation.SNAPSHOT_ISOLATION;
import static dev.detsim.check.Isolation.STRICT_SERIALIZABLE;
import static dev.detsim.check.Isolation.STRONG_SNAPSHOT_ISOLATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the histories here, {@code x+1} appends, {@code x=1,2} reads, {@code !} aborts and {@code ?} leaves a transaction without an answer. */
class ListAppendTest {
    private static History<Transaction, List<List<Long>>> history(String text) {
        var history = new History<Transaction, List<List<Long>>>(new Ticks());
        for (String transaction : text.split("; ", -1)) {
            var steps = new ArrayList<Transaction.Step>();
            var results = new ArrayList<List<Long>>();
            Stream.of(transaction.split(" ", -1)).filter(word -> word.length() > 1).forEach(word -> {
                var values = Stream.of(word.substring(2).split(",", -1)).filter(value -> !value.isEmpty())
                        .map(Long::valueOf).toList();
                if (word.charAt(1) == '+') {
                    steps.add(new Transaction.Append(word.substring(0, 1), values.getFirst()));
                } else {
                    steps.add(new Transaction.Read(word.substring(0, 1)));
                    results.add(values);
                }
            });
            var invocation = history.invoke("c", new Transaction(steps));
            switch (transaction.charAt(transaction.length() - 1)) {
                case '!' -> invocation.fail();
                case '?' -> invocation.unknown();
                default -> invocation.ok(results);
            }
        }
        return history;
    }

    private static List<String> kinds(String text, Isolation level) {
        return ListAppendChecker.check(history(text), level).stream().map(Anomaly::kind).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            G0                 | READ_UNCOMMITTED   |                    | x+1 y+2; x+2 y+1; x=1,2 y=1,2
            garbage read       | READ_UNCOMMITTED   |                    | x=7
            duplicate append   | READ_UNCOMMITTED   |                    | x+1; x=1,1
            internal           | READ_UNCOMMITTED   |                    | x+1 x=
            internal           | READ_UNCOMMITTED   |                    | x=1 x+1
            reordered appends  | READ_UNCOMMITTED   |                    | x+1 x+2; x+3; x=2,1,3
            G0                 | READ_COMMITTED     | READ_UNCOMMITTED   | x+1 y+2 ?; x+2 y+1; x=1,2 y=1,2
            G1a                | READ_COMMITTED     | READ_UNCOMMITTED   | x+1 !; x=1
            G1b                | READ_COMMITTED     | READ_UNCOMMITTED   | x+1 x+2; x=1
            G1c                | READ_COMMITTED     | READ_UNCOMMITTED   | x+1 y=1; y+1 x=1
            incompatible order | READ_COMMITTED     | READ_UNCOMMITTED   | x+1 ?; x+2 ?; x=1; x=2
            G-single           | SNAPSHOT_ISOLATION | READ_COMMITTED     | x+1 y+1; x= y=1
            G-single           | SNAPSHOT_ISOLATION | READ_COMMITTED     | x= x+1; x= x+2; x=1,2
            G-single           | SNAPSHOT_ISOLATION | READ_COMMITTED     | x= x+1; x= x+2
            G-single           | SNAPSHOT_ISOLATION | READ_COMMITTED     | x+1 y+1 ?; x=1 y=
            G-nonadjacent      | SNAPSHOT_ISOLATION | READ_COMMITTED     | x+1; y+1; x=1 y=; x= y=1
            G2-item            | SERIALIZABLE       | SNAPSHOT_ISOLATION | x= y+1; y= x+1
            G-single-realtime  | STRICT_SERIALIZABLE | SERIALIZABLE      | x+1; y+1; z+1; x=
            G0-realtime        | STRONG_SNAPSHOT_ISOLATION | SERIALIZABLE | x+1; x+2; x=2,1
            """)
    void eachAnomalyIsForbiddenFromItsLevelOn(String kind, Isolation forbids, String allows, String history) {
        assertThat(kinds(history, forbids)).containsExactly(kind);
        if (allows != null) {
            assertThat(kinds(history, Isolation.valueOf(allows))).isEmpty();
        }
    }

    @Test
    void aTransactionWithoutAnAnswerMayCommitAtAnyTimeOrNever() {
        assertThat(kinds("x+1 ?; x=; x=", STRICT_SERIALIZABLE)).isEmpty();
        assertThat(kinds("x+1 ?; x=; x=1", STRICT_SERIALIZABLE)).isEmpty();
        assertThat(kinds("x+1 ?; x=1; x=", STRICT_SERIALIZABLE)).containsExactly("G-single-realtime");
    }

    @Test
    void aCycleIsExplainedEdgeByEdge() {
        assertThatThrownBy(
                () -> Anomaly.assertNone(ListAppendChecker.check(history("z+1; x= y+1; y= x+1"), SERIALIZABLE)))
                .hasMessage("""
                        G2-item: each of these transactions must come before the next, and the last before the first
                          T1 did not read 1 in x, which T2 appended
                          T2 did not read 1 in y, which T1 appended
                          T1 = c: read x, append y 1 -> [[]] [2..3, 00:00:00.002 to 00:00:00.003]
                          T2 = c: read y, append x 1 -> [[]] [4..5, 00:00:00.004 to 00:00:00.005]""");
    }

    @Test
    void aHistoryThatCannotBeCheckedIsRejected() {
        assertThatThrownBy(() -> kinds("x+1 !; x+1", READ_COMMITTED))
                .hasMessageContaining("[1] is appended to [x] twice");
        var history = new History<Transaction, List<List<Long>>>();
        history.invoke("c", Transaction.of(new Transaction.Read("x"))).ok(List.of());
        assertThatThrownBy(() -> ListAppendChecker.check(history, READ_COMMITTED))
                .hasMessageContaining("has [0] lists: expected 1");
    }

    @Property(tries = 300, seed = "71")
    void historiesOfACorrectDatabasePass(@ForAll long seed, @ForAll Isolation level) {
        assertThat(ListAppendChecker.check(ModelDatabase.history(level, seed, 200), level)).isEmpty();
    }

    @Test
    void aWeakerDatabaseFails() {
        assertThat(ListAppendChecker.check(ModelDatabase.history(SNAPSHOT_ISOLATION, 1, 2000), STRICT_SERIALIZABLE))
                .extracting(Anomaly::kind).containsExactly("G2-item");
        assertThat(ListAppendChecker.check(ModelDatabase.history(READ_UNCOMMITTED, 1, 2000), STRONG_SNAPSHOT_ISOLATION))
                .extracting(Anomaly::kind).contains("G-single");
    }
}
