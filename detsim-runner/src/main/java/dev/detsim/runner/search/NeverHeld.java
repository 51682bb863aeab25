package dev.detsim.runner.search;

import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.run.Tally;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what the program says to {@code Detsim.sometimes}, {@code reachable} or {@code always}, and no seed has shown. Each is counted by
 * kind and text.
 */
public final class NeverHeld {
    /** A sweep of so many seeds fails for what its own test class says, as it does for faults without effect. */
    static final int LEAST = IneffectiveFaults.LEAST;

    private static final Pattern COUNTER = Pattern.compile("(?s)(always|sometimes|reachable) .+");

    private NeverHeld() {
    }

    /** The message that fails the sweep of a test; empty if there is nothing that only this test can show. */
    public static Optional<String> message(Tally tally, Class<?> test) {
        var own = own(tally, test);
        return own.isEmpty() ? Optional.empty()
                : Optional
                        .of("""
                                %s was never true in %s. Expected each Detsim.sometimes condition in the test class to be true in \
                                at least one seed of a sweep of %d or more. Change the test so that it reaches this state, or remove the call."""
                                .formatted(spoken(own, TestConditions.of(test).places()),
                                        Figures.count(tally.seeds(), "seed"), LEAST));
    }

    /** Returns whether a sweep would fail for a condition, for faults without effect or for an operation that only throws, if only it had enough of its planned seeds. */
    public static boolean needsMoreSeeds(Tally tally, Class<?> test, int planned) {
        return isShort(tally, planned)
                && (asked(tally).stream().anyMatch(isIn(test)) || IneffectiveFaults.hasSuspect(tally)
                        || ThrowingOperations.hasSuspect(tally));
    }

    /** Returns whether a sweep has too few seeds to judge a condition, although enough were planned. */
    public static boolean isShort(Tally tally, int planned) {
        return tally.seeds() < LEAST && planned >= LEAST;
    }

    /** Makes conditions of the test class count as false in a sweep that has never reached them. */
    public static void expect(Tally tally, Class<?> test, List<String> conditions) {
        AssertionPlaces.learn(TestConditions.of(test).places().entrySet().stream()
                .filter(place -> conditions.contains(place.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
        conditions.forEach(tally::expect);
    }

    /** For what the sweep fails. */
    static List<String> own(Tally tally, Class<?> test) {
        return tally.seeds() < LEAST ? List.of() : asked(tally).stream().filter(isIn(test)).toList();
    }

    /** The line of the summary that names what this sweep has asked for in vain. */
    static Optional<String> line(Tally tally) {
        var asked = asked(tally);
        return asked.isEmpty() ? Optional.empty()
                : Optional.of("these conditions were never true in this sweep: " + spoken(asked, Map.of()));
    }

    /** Notes what a sweep has shown. */
    public static void note(Tally tally) {
        AssertionPlaces.show(tally.everCounted().stream().filter(COUNTER.asMatchPredicate()).toList());
    }

    /** The line for the end of a JVM that names what none of its sweeps has shown; empty if that is nothing. */
    public static Optional<String> last() {
        var missing = AssertionPlaces.missing();
        return missing.isEmpty() ? Optional.empty()
                : Optional.of(Plain.WARNING + "no simulation in this JVM reached or satisfied these assertions: "
                        + spoken(missing, Map.of()));
    }

    private static List<String> asked(Tally tally) {
        var counted = tally.everCounted();
        return tally.counters().keySet().stream()
                .filter(name -> name.startsWith(TestConditions.PREFIX) && !counted.contains(name))
                .toList();
    }

    /** Classes around the test and in it are its own: others may be written for other tests as well. */
    private static Predicate<String> isIn(Class<?> test) {
        var host = test.getNestHost().getName();
        return name -> TestConditions.of(test).places().containsKey(name)
                || Optional.ofNullable(AssertionPlaces.all().get(name)).map(StackTraceElement::getClassName)
                        .filter(type -> type.equals(host) || type.startsWith(host + "$")).isPresent();
    }

    /** Several classes can use one message, so the test's own places come first. */
    private static String spoken(Collection<String> names, Map<String, StackTraceElement> own) {
        var places = new TreeMap<>(AssertionPlaces.all());
        places.putAll(own);
        return names.stream().map(name -> "[%s]%s".formatted(Plain.line(name), Optional.ofNullable(places.get(name))
                .map(place -> " at %s:%d".formatted(place.getFileName(), place.getLineNumber())).orElse("")))
                .collect(Collectors.joining("; "));
    }
}
