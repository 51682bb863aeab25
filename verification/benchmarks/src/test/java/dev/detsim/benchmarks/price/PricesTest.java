package dev.detsim.benchmarks.price;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** What is measured does its work, the same on each side; nothing is measured here. */
class PricesTest {
    static final List<String> LIBRARIES = ThroughputPrice.LIBRARIES;
    private static final int FEW = 2;

    @ParameterizedTest
    @FieldSource("LIBRARIES")
    void aLibraryDoesTheSameInAWorld(String name) throws Exception {
        assertThat(new Library(name, true).run(FEW)).isEqualTo(new Library(name, false).run(FEW));
    }

    @Test
    void aJvmTellsWhatItMeasured() throws Exception {
        Measured measured = Side.plain().run(FirstRunJvm.class, "GUAVA", "here");
        assertThat(measured.number("cpu")).isNotNegative();
        assertThat(measured.wall()).isPositive();
        assertThatThrownBy(() -> measured.number("ops")).isInstanceOf(IllegalStateException.class)
                .hasMessageMatching("the JVM told only \\{.*cpu=.*}: expected \\[ops]");
    }

    @Test
    void aJvmThatFailsIsNoMeasurement() {
        assertThatThrownBy(() -> Side.plain().run(FirstRunJvm.class, "NO_SUCH", "here"))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("ended with [1]");
    }

    @Test
    void sidesTakeTurnsAtTheSameWork() throws Exception {
        List<Side> sides = List.of(Side.plain().with("here"), Side.plain().with("here"));
        try (Turns turns = Turns.begin(sides, ThroughputJvm.class, "GUAVA")) {
            Pairs pairs = turns.take(2, FEW).withEqual("result");
            assertThat(pairs.rounds()).hasSize(2).allSatisfy(round -> assertThat(round).hasSize(2));
            assertThat(turns.take(1, FEW + 1).rounds().getFirst().getFirst().text("result"))
                    .isNotEqualTo(pairs.rounds().getFirst().getFirst().text("result"));
        }
    }

    @Test
    void callsAreCountedByProcessorTime() throws Exception {
        List<Side> sides = List.of(Side.plain().with("baseline"), Side.plain().with("baseline"));
        try (Turns turns = Turns.begin(sides, CallJvm.class, "TCP")) {
            turns.together(1);
            assertThat(turns.take(1, 1).ratios(1, measured -> measured.number("ops")).median()).isPositive();
        }
    }

    @Test
    void aJvmThatEndsBeforeItsTurnIsNoMeasurement() throws Exception {
        try (Turns turns = Turns.begin(List.of(Side.plain().with("here")), ThroughputJvm.class, "NO_SUCH")) {
            assertThatThrownBy(() -> turns.take(1, FEW)).isInstanceOfAny(IllegalStateException.class,
                    IOException.class);
        }
    }

    @Test
    void spreadsAreTheMiddleAndBothEnds() {
        assertThat(Spread.of(List.of(3.0, 1.0, 2.0))).isEqualTo(new Spread(2, 1, 3));
        assertThat(Spread.of(List.of(1.0, 4.0, 2.0, 3.0)).format(1)).isEqualTo("2.5 (1.0–4.0)");
    }

    @Test
    void valuesAreReadFromWhatAJvmPrints() {
        assertThat(Measured.of(1, List.of("detsim: hello", "measured ops=2.5", "measured result=a=b")))
                .isEqualTo(new Measured(1, Map.of("ops", "2.5", "result", "a=b")));
    }
}
