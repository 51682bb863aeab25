package dev.detsim.runner.failure;

import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Trial;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Decides how long one failure is shrunk, and prints progress meanwhile. The user is waiting, but a large system needs its runs. */
final class ShrinkingTime {
    private static final Duration LEAST = Duration.ofSeconds(20);
    private static final Duration MOST = Duration.ofSeconds(200);
    /** Between those two CPU times, shrinking ends after this many runs. */
    private static final int RUNS = 250;

    private final Trial trial;
    private final Budget budget;
    private final Deadline earliest;
    private final Deadline latest;
    private Deadline nextLine;
    private int runs;

    ShrinkingTime(Trial trial, Budget budget, LongSupplier cpuNanos) {
        this.trial = trial;
        this.budget = budget;
        earliest = Deadline.after(LEAST, cpuNanos);
        latest = Deadline.after(MOST, cpuNanos);
        nextLine = trial.nextProgressLine();
    }

    void countRun() {
        runs++;
        if (nextLine.isOver()) {
            nextLine = trial.nextProgressLine();
            trial.print("detsim: %s: still shrinking, after %d runs and %d s of CPU time".formatted(
                    trial.subject().spoken(),
                    runs, MOST.minus(latest.remaining()).toSeconds()));
        }
    }

    /** Returns the share of the time that is used, from 0 to 1. A user who sets {@code detsim.explain} gets all of that time. */
    double usedShare() {
        double own = Math.max(latest.usedShare(), Math.min(earliest.usedShare(), (double) runs / RUNS));
        return Math.max(budget.usedShare(), trial.settings().execution().isExplainSet() ? 0 : own);
    }
}
