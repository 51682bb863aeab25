package dev.detsim.runner.search;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Finds tests that race with a thread that the test before them has left at work. It tries pairs of tests under different seeds. */
final class LeakSearch {
    /** The number of times that each test is tried after each leaking test, on average, if there is time. */
    private static final int TRIES_PER_PAIR = 5;
    /** The number of seeds in which a test must pass without the leaking test. It is large, because the search tries many pairs. */
    private static final int CONTROL_SEEDS = 100;
    /** The number of seeds in which it must fail {@link #LEAST_FAILURES} times after that test. */
    private static final int CONFIRMATIONS = 30;
    private static final int LEAST_FAILURES = 3;

    private final TestRuns runs;
    private final List<String> leaking;
    /** The leaking tests that have made another test fail. They get every second try. */
    private final List<String> harmful = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private int seed = CONFIRMATIONS;

    LeakSearch(TestRuns runs, List<String> leaking) {
        this.runs = runs;
        this.leaking = leaking;
    }

    /** Searches these tests until the time is over. */
    void search(List<String> tests, BooleanSupplier isOver, BiConsumer<String, Dependence> found) {
        var open = new ArrayList<>(tests);
        var quiet = tests.stream().filter(test -> !leaking.contains(test)).toList();
        for (int pass = 0; pass < TRIES_PER_PAIR * leaking.size(); pass++) {
            for (String test : List.copyOf(open)) {
                if (isOver.getAsBoolean()) {
                    return;
                }
                String first = anyOf(!harmful.isEmpty() && random.nextBoolean() ? harmful : leaking);
                var pair = List.of(first, test);
                if (canMeet(first, test) && fails(pair, seed++) && failsOften(pair)) {
                    open.remove(test);
                    if (!failsWithoutLeak(test, quiet)) {
                        harmful.add(first);
                        found.accept(test, new Dependence(List.of(first),
                                "it passes alone, but races with a thread that " + first + " leaves at work", false));
                    }
                }
            }
        }
    }

    private String anyOf(List<String> tests) {
        return tests.get(random.nextInt(tests.size()));
    }

    private boolean canMeet(String first, String test) {
        return !first.equals(test)
                && (!runs.areClassesIsolated() || OrderSearch.classOf(first).equals(OrderSearch.classOf(test)));
    }

    /** Any earlier test changes where the delays of a seed fall, so every second run starts with a test that leaves no thread. */
    private boolean failsWithoutLeak(String test, List<String> quiet) {
        var others = quiet.stream().filter(other -> canMeet(other, test)).toList();
        return IntStream.range(0, CONTROL_SEEDS)
                .anyMatch(index -> fails(
                        index % 2 == 0 || others.isEmpty() ? List.of(test) : List.of(anyOf(others), test), index));
    }

    private boolean failsOften(List<String> names) {
        return IntStream.range(0, CONFIRMATIONS).filter(other -> fails(names, other)).limit(LEAST_FAILURES)
                .count() == LEAST_FAILURES;
    }

    private boolean fails(List<String> names, int index) {
        return !runs.disturbed(names, index).getOrDefault(names.getLast(), true);
    }
}
