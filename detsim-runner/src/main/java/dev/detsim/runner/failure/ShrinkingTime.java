package dev.detsim.runner.failure;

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
    private final LongSupplier cpuNanos;
    private final long cpuAtStart;
    private long printedAt;
    private int runs;

    ShrinkingTime(Trial trial, Budget budget, LongSupplier cpuNanos) {
        this.trial = trial;
        this.budget = budget;
        this.cpuNanos = cpuNanos;
        cpuAtStart = cpuNanos.getAsLong();
        printedAt = trial.around().clocks().nanos();
    }

    void countRun() {
        runs++;
        long now = trial.around().clocks().nanos();
        var period = trial.settings().output().progress();
        if (period.isPositive() && now - printedAt >= period.toNanos()) {
            printedAt = now;
            trial.print("detsim: %s: still shrinking, after %d runs and %d s of CPU time".formatted(
                    trial.subject().spoken(),
                    runs, spent().toSeconds()));
        }
    }

    /** Returns the share of the time that is used, from 0 to 1. A user who sets {@code detsim.explain} gets all of that time. */
    double usedShare() {
        double spent = spent().toNanos();
        double own = Math.max(spent / MOST.toNanos(), Math.min(spent / LEAST.toNanos(), (double) runs / RUNS));
        return Math.max(budget.usedShare(), trial.settings().execution().isExplainSet() ? 0 : own);
    }

    private Duration spent() {
        return Duration.ofNanos(cpuNanos.getAsLong() - cpuAtStart);
    }
}
