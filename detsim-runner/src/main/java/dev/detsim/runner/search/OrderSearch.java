package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.runner.shrink.DeltaDebugger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds tests whose result depends on the tests before them. It runs all tests in one simulation, in several orders, without preemptions or
 * delays. If a test both passes and fails, delta debugging finds the tests that decide.
 */
public final class OrderSearch {
    private static final int MOST_ORDERS = 20;
    /** The number of seeds that must agree on a finding. Otherwise the test is flaky for another reason. */
    private static final int CONFIRMATIONS = 3;

    private final List<String> names;
    private final Probe probe;
    private final BooleanSupplier isOver;
    private final Map<String, List<String>> failedAfter = new LinkedHashMap<>();
    private final Map<String, List<String>> passedAfter = new HashMap<>();

    /** Runs tests in one simulation. */
    @FunctionalInterface
    public interface Probe {
        /** Returns whether each test that ran has passed, in the order in which they ran. */
        SequencedMap<String, Boolean> run(List<String> names, int seed);
    }

    /**
     * A test that depends on others.
     *
     * @param before the tests after which it fails; empty if it fails alone
     */
    public record Dependence(String test, List<String> before, String explanation) {
    }

    /** Creates a search in tests with names such as {@code com.example.CacheTest#fills}. Those of a class must be adjacent. */
    public OrderSearch(List<String> names, Probe probe, BooleanSupplier isOver) {
        this.names = names;
        this.probe = probe;
        this.isOver = isOver;
    }

    /** Tries orders, and returns their number. The first two always run, and have each pair of tests in both orders. */
    public int explore() {
        var tried = new HashSet<List<String>>();
        for (int round = 0; round < MOST_ORDERS && (round < 2 || !isOver.getAsBoolean()); round++) {
            List<String> order = round == 0 ? names : round == 1 ? names.reversed() : shuffled(new Random(round));
            if (tried.add(order)) {
                observe(order);
            }
        }
        return tried.size();
    }

    private List<String> shuffled(Random random) {
        var classes = new ArrayList<>(names.stream()
                .collect(Collectors.groupingBy(OrderSearch::classOf, LinkedHashMap::new,
                        Collectors.toCollection(ArrayList::new)))
                .values());
        Collections.shuffle(classes, random);
        classes.forEach(methods -> Collections.shuffle(methods, random));
        return classes.stream().flatMap(List::stream).toList();
    }

    /** A deadlock or a refused call ends a simulation, so the remaining tests get another one. */
    private void observe(List<String> order) {
        for (var left = order; !left.isEmpty();) {
            var results = probe.run(left, 0);
            var earlier = new ArrayList<String>();
            results.forEach((test, hasPassed) -> {
                (hasPassed ? passedAfter : failedAfter).computeIfAbsent(test, _ -> List.copyOf(earlier));
                earlier.add(test);
            });
            left = results.isEmpty() ? List.of() : left.stream().filter(test -> !results.containsKey(test)).toList();
        }
    }

    /** Examines each test that has failed in some order. */
    public List<Dependence> findings() {
        return failedAfter.keySet().stream().flatMap(test -> examine(test).stream()).toList();
    }

    private Optional<Dependence> examine(String test) {
        if (always(List.of(), test, true)) {
            return deciding(requireNonNull(failedAfter.get(test)), test, false)
                    .map(polluters -> new Dependence(test, polluters,
                            "it passes alone, but fails after " + String.join(", ", polluters)));
        }
        return Optional.ofNullable(passedAfter.get(test)).filter(_ -> always(List.of(), test, false))
                .flatMap(earlier -> deciding(earlier, test, true))
                .map(setters -> new Dependence(test, List.of(),
                        "it fails alone, but passes after " + String.join(", ", setters)));
    }

    /** Returns a minimal part of the earlier tests after which a test always has this result. */
    private Optional<List<String>> deciding(List<String> earlier, String test, boolean passes) {
        return Optional.of(earlier).filter(all -> !all.isEmpty() && ends(all, test, 0, passes))
                .map(all -> DeltaDebugger.minimize(all, () -> false, some -> ends(some, test, 0, passes)))
                .filter(some -> always(some, test, passes));
    }

    private boolean always(List<String> earlier, String test, boolean passes) {
        return IntStream.range(0, CONFIRMATIONS).allMatch(seed -> ends(earlier, test, seed, passes));
    }

    private boolean ends(List<String> earlier, String test, int seed, boolean passes) {
        return Boolean.valueOf(passes)
                .equals(probe.run(Stream.concat(earlier.stream(), Stream.of(test)).toList(), seed).get(test));
    }

    /** Returns the class in the name of a test. */
    public static String classOf(String name) {
        return name.split("#", 2)[0];
    }
}
