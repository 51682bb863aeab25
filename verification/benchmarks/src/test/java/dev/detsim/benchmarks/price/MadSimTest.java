package dev.detsim.benchmarks.price;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Java half of the comparison with MadSim, which needs no Rust. */
class MadSimTest {
    @ParameterizedTest
    @CsvSource({"Echo, 100000", "Timers, 100000", "Rpc, 20000"})
    void aProgramCompletesItsOperations(String name, int operations) throws Exception {
        String[] entry = MadSim.method(name).split("#", 2);
        var constructor = Class.forName(entry[0]).getDeclaredConstructor();
        var method = constructor.getDeclaringClass().getDeclaredMethod(entry[1], Sim.class);
        constructor.setAccessible(true);
        method.setAccessible(true);
        Simulator.seed(0).run(sim -> assertThat(method.invoke(constructor.newInstance(), sim)).isEqualTo(operations));
    }

    @Test
    void theFasterSideRunsMoreSeeds() {
        assertThat(MadSim.seedsOfMadSim(round(10, 50))).isEqualTo(100);
        assertThat(MadSim.seedsOfMadSim(round(100, 50))).isEqualTo(10);
        assertThat(MadSim.seedsOfMadSim(round(0, 50))).isEqualTo(2_000);
    }

    @Test
    void aRatioAboveOneMeansThatDetsimIsFaster() {
        var pairs = new Pairs(List.of(Side.plain(), Side.plain()), List.of(round(100, 50)));
        assertThat(MadSim.row("Echo", pairs)).isEqualTo("| Echo | 1,000 | 10,000 | 20,000 | 2.00 (2.00–2.00) |");
    }

    @Test
    void anUnknownProgramIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> MadSim.main(new String[] {"executable", ".", "Raft"}))
                .withMessage("no program matches [Raft]: expected some of [Echo, Timers, Rpc]");
    }

    private static List<Measured> round(double madSimMillis, double detsimMillis) {
        return List.of(measured(madSimMillis), measured(detsimMillis));
    }

    private static Measured measured(double millis) {
        return new Measured(0, Map.of("millis", Double.toString(millis), "result", "1000"));
    }
}
