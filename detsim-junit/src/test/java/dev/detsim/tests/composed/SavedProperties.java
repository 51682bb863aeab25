package dev.detsim.tests.composed;

import dev.detsim.Sim;
import java.util.stream.IntStream;
import net.jqwik.api.Data;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;

/** Properties that few inputs fail. An earlier release saved a plan for each, which has no option {@code inputs}. */
public class SavedProperties {
    @Property
    boolean random(@ForAll @IntRange(max = 100_000) int number, Sim sim) {
        return number % 17 != 5;
    }

    @Property(seed = "42")
    boolean fixedSeed(@ForAll @IntRange(max = 100_000) int number, Sim sim) {
        return number % 17 != 5;
    }

    @Property(edgeCases = EdgeCasesMode.FIRST)
    boolean edgeCasesFirst(@ForAll @IntRange(max = 100_000) int number, Sim sim) {
        return number % 17 != 5;
    }

    @Property
    boolean smallRange(@ForAll @IntRange(max = 20) int number, Sim sim) {
        return number != 13;
    }

    @Property(generation = GenerationMode.EXHAUSTIVE)
    boolean exhaustive(@ForAll @IntRange(max = 20) int number, Sim sim) {
        return number != 13;
    }

    @Property
    @FromData("rows")
    boolean table(@ForAll int row, Sim sim) {
        return row != 13;
    }

    @Data
    Iterable<Tuple.Tuple1<Integer>> rows() {
        return IntStream.range(0, 20).mapToObj(Tuple::of).toList();
    }
}
