package dev.detsim.tests.composed;

import static dev.detsim.tests.junit.Observed.note;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.List;
import net.jqwik.api.Assume;
import net.jqwik.api.Data;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.Property;
import net.jqwik.api.Table;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;

/** Properties that take a {@link Sim}. Some fail on purpose. */
public class PropertySamples {
    @BeforeTry
    void prepare() {
        note("before try");
    }

    @Property(tries = 20)
    void varies(@ForAll @IntRange(min = 1, max = 1000) int number, Sim sim) {
        note("number " + number);
    }

    @Property(tries = 2)
    void plain(@ForAll int number) {
        note("plain");
    }

    @Property
    void sells(@ForAll @IntRange(min = 1, max = 40) int buyers, @ForAll List<Integer> unused, Sim sim)
            throws InterruptedException {
        note("buyers " + buyers);
        JupiterSamples.sellLastSeat(buyers);
    }

    @Property(tries = 4)
    @FromData("names")
    void enumerates(@ForAll String name, Sim sim) {
        note("name " + name);
    }

    @Data
    Iterable<Tuple.Tuple1<String>> names() {
        return Table.of("a", "b");
    }

    @Property(tries = 3)
    void assumes(@ForAll int number, Sim sim) {
        Assume.that(false);
    }

    @Property(tries = 12, edgeCases = EdgeCasesMode.NONE)
    void hasTwoBugs(@ForAll @IntRange(max = 400) int number, Sim sim) {
        if (number >= 100) {
            throw new AssertionError("the large bug");
        }
        throw new AssertionError("the small bug");
    }

    @Property(tries = 12, edgeCases = EdgeCasesMode.NONE)
    void checksTwoThings(@ForAll @IntRange(max = 400) int number, Sim sim) {
        check(number < 100, "the large bug");
        check(number >= 100, "the small bug");
    }

    private static void check(boolean holds, String message) {
        if (!holds) {
            throw new AssertionError(message);
        }
    }

    @Property
    @Simulation(seeds = 1)
    boolean returnsFalse(@ForAll int number) {
        return false;
    }
}
