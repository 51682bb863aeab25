package dev.detsim.runner.run;

import dev.detsim.core.plan.Limit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a limit of the simulation causes a test's failure, by running the same seeds with and without that limit. It does if:
 *
 * <ol>
 * <li>several seeds have the failure without any preemption, delay or fault;
 * <li>each of these runs passes once the limit is lifted, and none of the runs between them fails;
 * <li>without the limit, the failing seed passes as the sweep has run it, and none of the next seeds fails.
 * </ol>
 *
 * <p>A lifted limit does not let another thread run, so it does not hide a race. The third rule finds a bug behind the limit.
 *
 * @param isCostly whether each failing run waits for the watchdog or fills the heap
 */
record LimitExperiment(Runs runs, boolean isCostly) {
    /** Number of failures that the first rule needs. If the limit were irrelevant, all would fall on its side once in 64 times. */
    private static final int FAILURES = 6;
    private static final int COSTLY_FAILURES = 2;
    /** The first rule gives up if fewer than one in this many seeds fail. */
    private static final int SEEDS_PER_FAILURE = 5;
    /** Number of seeds of the third rule, as in a default sweep. */
    private static final int DISTURBED_SEEDS = 10;
    /** The limits that can cause a failure. */
    static final List<Limit> ALL = List.of(Limit.NO_COLLECTOR, Limit.NO_WORK_TIME);

    /** How a run has ended for the test. */
    enum Outcome {
        PASSED, SAME_FAILURE, OTHER_FAILURE, NOT_REACHED
    }

    /** The runs of the test. */
    @FunctionalInterface
    interface Runs {
        /** Runs the seed at this distance from the failing one, unless that run has been made already. */
        Outcome of(int distance, boolean isDisturbed, List<Limit> lifted);
    }

    /** Returns whether the failing seed passes once all limits are lifted. */
    boolean passesWithoutLimits() {
        return runs.of(0, true, ALL) == Outcome.PASSED;
    }

    /** Returns whether the seeds of the third rule show a bug behind the limits. */
    boolean hasOtherFailureWithoutLimits() {
        return IntStream.range(0, DISTURBED_SEEDS)
                .anyMatch(distance -> runs.of(distance, true, ALL) == Outcome.OTHER_FAILURE);
    }

    /** Returns whether the failing seed needs no preemption, delay or fault. */
    boolean failsUndisturbed() {
        return failsUndisturbed(0);
    }

    private boolean failsUndisturbed(int distance) {
        return runs.of(distance, false, List.of()) == Outcome.SAME_FAILURE;
    }

    /** Returns the fewest limits that cause the failure, in words. */
    Optional<String> cause() {
        return seedsWithEnoughFailures().stream().boxed()
                .flatMap(seeds -> Stream.concat(ALL.stream().map(List::of), Stream.of(ALL))
                        .filter(lifted -> passesWithout(lifted, seeds)).limit(1).map(lifted -> needed(lifted, seeds)))
                .findFirst().map(LimitExperiment::text);
    }

    /** Leaves out a limit if a failing seed passes with it. A run with the collector can fail by chance, and so make a second limit seem needed. */
    private List<Limit> needed(List<Limit> lifted, int seeds) {
        var needed = lifted.stream().filter(limit -> {
            var others = lifted.stream().filter(other -> other != limit).toList();
            return IntStream.range(0, seeds).filter(this::failsUndisturbed)
                    .noneMatch(distance -> runs.of(distance, false, others) == Outcome.PASSED);
        }).toList();
        return needed.isEmpty() ? lifted : needed;
    }

    private OptionalInt seedsWithEnoughFailures() {
        int seeds = 0;
        for (int failures = 0; failures < (isCostly ? COSTLY_FAILURES : FAILURES); seeds++) {
            if (seeds >= SEEDS_PER_FAILURE * (failures + 1)) {
                return OptionalInt.empty();
            }
            failures += failsUndisturbed(seeds) ? 1 : 0;
        }
        return OptionalInt.of(seeds);
    }

    private boolean passesWithout(List<Limit> lifted, int seeds) {
        return IntStream.range(0, seeds)
                .allMatch(distance -> agrees(runs.of(distance, false, lifted), failsUndisturbed(distance)))
                && IntStream.range(0, DISTURBED_SEEDS)
                        .allMatch(distance -> agrees(runs.of(distance, true, lifted), distance == 0));
    }

    /** An earlier test of the class can end a run. */
    private static boolean agrees(Outcome outcome, boolean mustPass) {
        return outcome == Outcome.PASSED || (outcome == Outcome.NOT_REACHED && !mustPass);
    }

    private static String text(List<Limit> limits) {
        return String.join("; ", limits.stream().map(limit -> switch (limit) {
            case NO_COLLECTOR -> "it needs the garbage collector, which is not simulated";
            case NO_WORK_TIME -> "it expects work to take time, which is not simulated";
            case REFUSED_CALLS -> throw new IllegalArgumentException("a refused call has its own reason");
        }).toList());
    }
}
