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
    /** The number of seeds in which a finding must pass alone, and fail {@link #LEAST_FAILURES} times after the other test. */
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
        for (int pass = 0; pass < TRIES_PER_PAIR * leaking.size(); pass++) {
            for (String test : List.copyOf(open)) {
                if (isOver.getAsBoolean()) {
                    return;
                }
                var pool = !harmful.isEmpty() && random.nextBoolean() ? harmful : leaking;
                String first = pool.get(random.nextInt(pool.size()));
                boolean canMeet = !runs.areClassesIsolated() || OrderSearch.classOf(first).equals(OrderSearch.classOf(test));
                if (canMeet && !first.equals(test) && fails(List.of(first, test), seed++)) {
                    if (IntStream.range(0, CONFIRMATIONS).anyMatch(alone -> fails(List.of(test), alone))) {
                        open.remove(test); // the sweep of its class is responsible for it
                    } else if (failsOften(List.of(first, test))) {
                        open.remove(test);
                        harmful.add(first);
                        found.accept(test, new Dependence(List.of(first),
                                "it passes alone, but races with a thread that " + first + " leaves at work", false));
                    }
                }
            }
        }
    }

    private boolean failsOften(List<String> names) {
        return IntStream.range(0, CONFIRMATIONS).filter(other -> fails(names, other)).limit(LEAST_FAILURES)
                .count() == LEAST_FAILURES;
    }

    private boolean fails(List<String> names, int index) {
        return !runs.disturbed(names, index).getOrDefault(names.getLast(), true);
    }
}
