package dev.detsim.tests.composed;

import static dev.detsim.tests.junit.Observed.note;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import java.lang.reflect.Proxy;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.jqwik.api.Assume;
import net.jqwik.api.Data;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Table;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.ParameterResolutionContext;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.ResolveParameterHook;
import net.jqwik.api.statistics.Statistics;

/** Properties that jqwik can also run without simulation, in each of its generation modes and at each of its limits. Many fail. */
@AddLifecycleHook(value = PropertyModes.UnusedSim.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
public class PropertyModes {
    /** Supplies a {@link Sim} outside of simulations. */
    static final class UnusedSim implements ResolveParameterHook {
        @Override
        public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
            return parameter.parameter().getType() != Sim.class || !Detsim.where().isEmpty() ? Optional.empty()
                    : Optional.of(_ -> Proxy.newProxyInstance(Sim.class.getClassLoader(), new Class<?>[] {Sim.class},
                            (_, _, _) -> "no simulation"));
        }
    }

    /** Turns a failure into a success. */
    static final class ExpectsFailure implements PerProperty.Lifecycle {
        @Override
        public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
            return result.mapToSuccessful();
        }

        @Override
        public void onSuccess() {
            throw new AssertionError("expected a failure");
        }
    }

    /** Inherits its attributes from its class. */
    @PropertyDefaults(tries = 4, generation = GenerationMode.EXHAUSTIVE, maxDiscardRatio = 1)
    public static class WithDefaults extends PropertyModes {
    }

    /** A value that cannot be serialized. */
    record Parity(boolean isEven) {
    }

    @Data
    Iterable<Tuple.Tuple1<Integer>> rows() {
        return IntStream.range(0, 110).mapToObj(Tuple::of).toList();
    }

    @Data
    Iterable<Tuple.Tuple1<Object>> brokenRows() {
        return Table.of(1, "two");
    }

    @Data
    Iterable<Tuple.Tuple1<Integer>> noRows() {
        return List.of();
    }

    @Property
    @FromData("rows")
    boolean lastRow(@ForAll int row, Sim sim) {
        note("input " + row);
        return row != 109;
    }

    @Property(tries = 5)
    @FromData("rows")
    void fewerTriesThanRows(@ForAll int row, Sim sim) {
        note("input " + row);
    }

    @Property
    @FromData("rows")
    @Simulation(seeds = 3)
    void fewerSeedsThanRows(@ForAll int row, Sim sim) {
    }

    @Property
    @FromData("brokenRows")
    void rowOfWrongType(@ForAll int row, Sim sim) {
    }

    @Property
    @FromData("noRows")
    void emptyTable(@ForAll int row, Sim sim) {
    }

    @Property(generation = GenerationMode.DATA_DRIVEN)
    void missingTable(@ForAll int row, Sim sim) {
    }

    @Property(tries = 3, generation = GenerationMode.EXHAUSTIVE)
    void moreCasesThanTries(@ForAll DayOfWeek day, Sim sim) {
        note("input " + day);
    }

    @Property(tries = 14)
    void asManyCasesAsTries(@ForAll DayOfWeek day, @ForAll boolean flag, Sim sim) {
        note("input " + day + flag);
    }

    @Property
    @Simulation
    void annotatedAndExhaustive(@ForAll @IntRange(max = 104) int number, Sim sim) {
        note("input " + number);
    }

    @Property(tries = 6, seed = "42")
    void fixedSeed(@ForAll int number, Sim sim) {
        note("input " + number);
    }

    @Property(tries = 9, edgeCases = EdgeCasesMode.FIRST)
    void edgeCasesFirst(@ForAll int number, Sim sim) {
        note("input " + number);
    }

    /** The last seeds get the edge cases, of which random values practically never hit this one. */
    @Property
    @Simulation(seed = {990, 991, 992, 993, 994, 995, 996, 997, 998, 999})
    boolean edgeCasesMixedIn(@ForAll @IntRange(min = 1000, max = 1_000_000) int number, Sim sim) {
        return number != 999_999;
    }

    @Property
    void anyNumber(@ForAll int number, Sim sim) {
        note("random");
    }

    @Property
    boolean alwaysFalse(@ForAll int number, Sim sim) {
        return false;
    }

    @Property
    void configuredNumber(@ForAll int number, Sim sim) {
        note("input " + number);
    }

    @Property
    void acceptsTwoDays(@ForAll DayOfWeek day, Sim sim) {
        note("input " + day);
        Assume.that(day.compareTo(DayOfWeek.SATURDAY) >= 0);
    }

    @Property(tries = 9)
    void rejectsFiveForEach(@ForAll @IntRange(max = 5) int number, Sim sim) {
        Assume.that(number == 5);
    }

    @Property(tries = 9)
    void rejectsSixForEach(@ForAll DayOfWeek day, Sim sim) {
        Assume.that(day == DayOfWeek.MONDAY);
    }

    @Property(tries = 7, maxDiscardRatio = 6)
    void mayRejectSixForEach(@ForAll DayOfWeek day, Sim sim) {
        Assume.that(day == DayOfWeek.MONDAY);
    }

    @Property
    @Simulation(seeds = 7)
    void rejectsNearlyAll(@ForAll int number, Sim sim) {
        Assume.that(number == 123_456_789);
    }

    @Example
    @Simulation(seeds = 2)
    void rejectedExample(Sim sim) {
        Assume.that(false);
    }

    @Example
    @Simulation(seeds = 2)
    void uncoveredExample(Sim sim) {
        Statistics.collect(true);
        Statistics.coverage(coverage -> coverage.check(false).count(count -> count > 0));
    }

    @Property(tries = 10)
    void covered(@ForAll DayOfWeek day, Sim sim) {
        Statistics.label("day").collect(day);
        Statistics.collect(day.getValue() > 5, "week");
        Assume.that(day != DayOfWeek.MONDAY);
        Statistics.coverage(coverage -> coverage.check(true, "week").count((count, all) -> count == 2 && all == 7));
        Statistics.label("day").coverage(coverage -> coverage.check(DayOfWeek.MONDAY).count(count -> count == 1));
    }

    /** The check holds for each try alone. */
    @Property(tries = 7)
    void uncovered(@ForAll DayOfWeek day, Sim sim) {
        Statistics.collect(day.getValue() > 5);
        Statistics.coverage(coverage -> coverage.check(false).count(count -> count < 5));
    }

    @Property(tries = 4)
    void coveredByRecords(@ForAll @IntRange(max = 3) int number, Sim sim) {
        Statistics.collect(new Parity(number % 2 == 0));
        Statistics.coverage(coverage -> coverage.check(new Parity(true)).count(count -> count == 2));
    }

    @Property(tries = 2)
    @PerProperty(ExpectsFailure.class)
    boolean expectedFailure(@ForAll int number, Sim sim) {
        return false;
    }
}
