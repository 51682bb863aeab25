package dev.detsim.runner.search.exhaustive;

import dev.detsim.runner.common.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Chooses the next scenario and bound of a schedule search, and records the completed bounds. Scenario 0 is the first seed's own.
 *
 * <p>Jobs run in the order of their cost times the number of their scenario. Cheap and expensive kinds of scenario thus get about the same time,
 * and every job runs eventually. The order depends only on counts of runs, so it is the same on every machine.
 */
final class ScenarioAgenda {
    /** Most bugs need the right calls but only one preemption, so a job with a higher bound counts as this many times as expensive. */
    private static final int DEPTH_WEIGHT = 8;
    /** Is added to the number of each scenario, so that no single scenario gets much of the time. */
    private static final int NUMBER_OFFSET = 8;
    /** The estimated number of schedules of a scenario that has not run yet. */
    private static final long FIRST_ESTIMATE = 8;
    /** A job with more than this many times its estimated schedules is postponed, so that it cannot use up the time. */
    private static final int OVERRUN = 4;
    /** Stands for the bound of a scenario that has no schedule left. */
    private static final int UNBOUNDED = Integer.MAX_VALUE;
    /** Stands for the bound of a scenario that has not completed one. */
    private static final int NONE = -1;

    private final Queue<Job> waiting =
            new PriorityQueue<>(Comparator.comparingLong(Job::rank).thenComparingInt(Job::scenario));
    /** The highest completed bound, by the number of the scenario. */
    private final List<Integer> completed = new ArrayList<>(List.of(NONE));
    private final int scenarios;
    private RunCounts counts = RunCounts.NONE;

    /** The search of one scenario to one bound, with its estimated number of schedules. */
    record Job(int scenario, int bound, long estimate) {
        long rank() {
            return estimate * (scenario + NUMBER_OFFSET) * (bound > 1 ? DEPTH_WEIGHT : 1);
        }

        long limit() {
            return estimate * OVERRUN;
        }

        String name() {
            return scenario == 0 ? "the first seed's scenario" : "scenario " + scenario;
        }
    }

    ScenarioAgenda(int scenarios) {
        this.scenarios = scenarios;
        waiting.add(new Job(0, 0, FIRST_ESTIMATE));
        waiting.add(new Job(1, 0, FIRST_ESTIMATE));
    }

    boolean hasNext() {
        return !waiting.isEmpty();
    }

    /** Returns the next job, whose result the caller must {@link #add}. */
    Job next() {
        return waiting.remove();
    }

    /** Records a job that has found no failure. */
    void add(Job job, ScheduleRound round) {
        counts = counts.plus(round.counts());
        long cost = Math.min(job.limit(), round.counts().total());
        if (job.scenario == completed.size()) {
            completed.add(NONE);
            if (job.scenario < scenarios) {
                waiting.add(new Job(job.scenario + 1, 0, FIRST_ESTIMATE));
            }
        }
        if (round.isOverLimit()) {
            waiting.add(new Job(job.scenario, job.bound, cost));
        } else if (round.isComplete()) {
            completed.set(job.scenario, round.excluded() == 0 ? UNBOUNDED : job.bound);
            if (round.excluded() > 0) {
                waiting.add(new Job(job.scenario, job.bound + 1, cost + round.excluded()));
            }
        }
    }

    boolean hasBound() {
        return completed.stream().anyMatch(bound -> bound != NONE);
    }

    /** Returns the amount of work so far, in words. A higher bound repeats the schedules of a lower one. */
    String tried() {
        return Figures.count(counts.total(), "run") + " and " + Figures.count(completed.size() - 1, "small scenario");
    }

    /** Returns the outcomes of the runs. */
    String text() {
        return tried() + (counts.total() == 0 ? "" : ": " + counts.text());
    }

    /** Returns the lines that state the highest bound that each scenario has completed. */
    List<String> bounds() {
        Map<Integer, Long> byBound = completed.stream().skip(1)
                .collect(Collectors.groupingBy(bound -> bound, TreeMap::new, Collectors.counting()));
        var lines = new ArrayList<String>();
        byBound.forEach((bound, count) -> lines.add(Figures.count(count, "small scenario") + ": " + describe(bound)));
        lines.add("the first seed's scenario: " + describe(completed.getFirst()));
        lines.add("the scenarios are a random sample of the possible calls, and some may be equal");
        return lines;
    }

    private static String describe(int bound) {
        return switch (bound) {
            case NONE -> "no completed bound";
            case UNBOUNDED -> "every schedule that the search can vary";
            default -> "every schedule with " + ScheduleRound.within(bound);
        };
    }
}
