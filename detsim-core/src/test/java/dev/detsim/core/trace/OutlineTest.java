package dev.detsim.core.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The outline of a long run takes bounded memory, and still gives a short range that contains the first difference. */
class OutlineTest {
    private static final int LIMIT = 2_048;
    private static final int EVENTS = 10_003;

    private static Outline differingFrom(int odd) {
        var outline = new Outline(LIMIT);
        for (int i = 1; i <= EVENTS; i++) {
            outline.add(Kind.DRAW, (long) (i < odd ? i : -i) << 48);
        }
        return outline;
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 8", "2048, 2041, 2048", "2049, 2049, 2056", "10000, 9993, 10000", "10003, 10001, 10003"})
    void rangeContainsTheDifference(int odd, long from, long to) {
        var outline = differingFrom(odd);
        assertThat(outline.size()).isLessThan(LIMIT);
        assertThat(outline.difference(differingFrom(EVENTS + 1))).contains(new Outline.Range(from, to));
        assertThat(outline.event(to)).contains(new Outline.Event(0, 0, Kind.DRAW));
    }

    private static BitSet switchesOf(long... threads) {
        var outline = new Outline(LIMIT);
        for (long thread : threads) {
            outline.step(thread);
            outline.add(Kind.DRAW, 0);
        }
        return outline.switches();
    }

    @Test
    void switchesDependOnTheOrderOfThreadsAndNotOnTheirSteps() {
        assertThat(switchesOf(0, 1, 1, 1, 2, 0)).isEqualTo(switchesOf(0, 0, 1, 2, 0))
                .isNotEqualTo(switchesOf(0, 2, 1, 0));
        assertThat(switchesOf(0, 0).isEmpty()).isTrue();
    }
}
