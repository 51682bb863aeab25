package dev.detsim.runner.failure;

import dev.detsim.core.plan.Printing;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.trace.Stop;
import dev.detsim.runner.shrink.RacingPair;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.CommonCause;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.Diagnosis.Category;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Trial;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the racing accesses behind the failures of a seed, which identify their causes and the delays that matter. They come from shrinking,
 * or else from a bisection of the seed's own run, which takes far fewer runs.
 */
final class Races {
    /** The total real time of bisections after which no further run starts. */
    private static final Duration MOST_TIME = Duration.ofSeconds(20);

    private final Trial trial;
    private final Budget budget;
    private final Grouping grouping;
    private final Reductions bisections;
    private final Map<String, Optional<RacingPair>> pairs = new LinkedHashMap<>();
    private long spentNanos;
    private final Deadline deadline = Deadline.after(MOST_TIME, () -> spentNanos);

    Races(Trial trial, Budget budget, Reductions.Runner runner, FoundFailure found, Grouping grouping) {
        this.trial = trial;
        this.budget = budget;
        this.grouping = grouping;
        bisections = new Reductions(trial, trial.plan().options(found.run().seed()).shown(Printing.NOTHING),
                (subject, options) -> {
                    long start = trial.around().clocks().nanos();
                    var result = runner.run(subject, options);
                    long nanos = trial.around().clocks().nanos() - start;
                    spentNanos += nanos;
                    budget.countOvertime(nanos);
                    return result;
                }, this::usedShare);
    }

    /** If the user has set {@code detsim.explain}, the bisections of all seeds together exceed it by only the time of one seed. */
    private double usedShare() {
        double ofOvertime = (double) budget.overtimeNanos() / MOST_TIME.toNanos();
        return Math.max(Math.max(deadline.usedShare(), budget.realTime().usedShare()),
                trial.settings().execution().isExplainSet() ? ofOvertime : 0);
    }

    /** Returns whether a test needs no shrinking, because it fails by the race of an earlier test. */
    boolean skipsShrinking(String test) {
        if (grouping.maySkipShrinking()
                && (grouping.hasReportedRace() || pairs.values().stream().anyMatch(Optional::isPresent))) {
            bisect(test);
        }
        return isRepeat(test);
    }

    /** Returns whether a test is known to fail by the race of an earlier test, whose report it then shares. */
    boolean isRepeat(String test) {
        return grouping.sharesReports() && causeOf(test).filter(cause -> grouping.earlier(test, cause).isPresent()
                || pairs.keySet().stream().takeWhile(other -> !other.equals(test))
                        .anyMatch(other -> causeOf(other).filter(cause::equals).isPresent()))
                .isPresent();
    }

    private Optional<CommonCause> causeOf(String test) {
        return pairOf(test).flatMap(grouping::causeOf);
    }

    /** Takes the race of a test from its minimal trigger. If that has a fault, the race is only a part of the cause. */
    void add(String test, Reduction minimal) {
        var pair = minimal.cause().pair();
        if (!minimal.faults().isEmpty()) {
            pairs.put(test, Optional.empty());
        } else if (grouping.includes(test) && pair.filter(RacingPair::isExact).isPresent()) {
            pairs.put(test, pair);
        } else if (pair.isPresent()) {
            bisect(test);
        }
    }

    /** Finds the races that are still unknown, and returns the diagnoses with the decisive delay in place of an upper bound. */
    Map<String, Diagnosis> complete(Map<String, Diagnosis> diagnoses, Map<String, Reduction> minimal) {
        var completed = new LinkedHashMap<>(diagnoses);
        diagnoses.forEach((test, diagnosis) -> {
            if (diagnosis.category() == Category.DELAY || diagnosis.category() == Category.THREAD_SWITCH) {
                bisect(test);
            }
            if (diagnosis.category() == Category.DELAY
                    && Optional.ofNullable(minimal.get(test)).filter(NeededDelay::isExact).isEmpty()) {
                pairOf(test).flatMap(Races::decisiveDelay).ifPresent(exact -> completed.put(test, exact));
            }
        });
        return completed;
    }

    private static Optional<Diagnosis> decisiveDelay(RacingPair pair) {
        return pair.failing().threads().cut().flatMap(cut -> cut.stop()).map(Stop::nanos).filter(nanos -> nanos > 0)
                .map(nanos -> NeededDelay.at(nanos,
                        pair.second().frames().stream().filter(ProgramFrames::isOfProgram).findFirst()));
    }

    Optional<RacingPair> pairOf(String test) {
        return pairs.getOrDefault(test, Optional.empty());
    }

    /** A bisection that breaks does not hide the failure. */
    private void bisect(String test) {
        if (grouping.includes(test) && !pairs.containsKey(test) && usedShare() < 1) {
            try {
                pairs.put(test, bisections.raceOf(test));
            } catch (RuntimeException e) {
                pairs.put(test, Optional.empty());
                trial.print("detsim: warning: the search for the racing accesses failed: " + e);
            }
        }
    }
}
