package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.trial.UndisturbedRun;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs the independent parts of a search in parallel, and prints progress with the remaining time. */
public final class Workers {
    private final Trial trial;
    private final SeedRunner runner;
    private final BooleanSupplier isCanceled;
    private final AtomicLong runs = new AtomicLong();
    private volatile boolean isInterrupted;
    private long printed;

    /** Creates the workers for the searches of a trial. */
    public Workers(Trial trial, SeedRunner runner, BooleanSupplier isCanceled) {
        this.trial = trial;
        this.runner = runner;
        this.isCanceled = isCanceled;
        printed = nanos();
    }

    /** Returns the real time in nanoseconds. */
    long nanos() {
        return trial.around().clocks().nanos();
    }

    /** Returns the number of runs so far. */
    long runs() {
        return runs.get();
    }

    /** Returns whether the test run was canceled. */
    public boolean isCanceled() {
        return isInterrupted || isCanceled.getAsBoolean();
    }

    /** Returns the plan of the first seed without random faults, delays or preemptions. */
    RunPlan basePlan(SwitchRates points) {
        var plan = firstSeed().plan();
        return UndisturbedRun.of(plan.onProcessors(plan.processors().orElse(RunPlan.USUAL_PROCESSORS)), points);
    }

    /** Returns the options of one run of a search. */
    RunOptions options(RunPlan plan) {
        return firstSeed().planned(plan).shown(Printing.NOTHING);
    }

    private RunOptions firstSeed() {
        return trial.plan().options(trial.plan().seeds().at(0));
    }

    RunResult run(RunOptions options) {
        runs.incrementAndGet();
        return runner.run(options, trial.body());
    }

    /** Returns whether a run fails the test. */
    static boolean hasFailed(RunResult run) {
        return run.tainted() || Tally.hasFailed(run);
    }

    /**
     * Calls {@code part} for the indexes below {@code count}, in order, until one returns false. The parts that have begun by then are
     * finished, so a part with a lower index is never left out.
     *
     * @param progress gives the text of a progress line for the number of finished parts
     */
    void forEach(int count, IntPredicate part, IntFunction<String> progress) {
        var next = new AtomicLong();
        var done = new AtomicInteger();
        Runnable loop = () -> {
            try {
                for (long index = next.getAndIncrement(); index < count && !isCanceled()
                        && part.test((int) index); index = next.getAndIncrement()) {
                    done.incrementAndGet();
                }
            } finally {
                next.set(count);
            }
        };
        int threads = Math.clamp(count, 1, trial.plan().parallel());
        try (var pool = Executors.newFixedThreadPool(threads,
                Thread.ofPlatform().daemon().name("detsim-search-", 1).factory())) {
            var loops = IntStream.range(0, threads).mapToObj(_ -> CompletableFuture.runAsync(loop, pool))
                    .toArray(CompletableFuture<?>[]::new);
            await(CompletableFuture.allOf(loops), () -> progress.apply(done.get()));
        }
    }

    private void await(Future<?> all, Supplier<String> progress) {
        long period = trial.settings().output().progress().toNanos();
        while (true) {
            try {
                all.get(period == 0 ? Long.MAX_VALUE : Math.max(0, printed + period - nanos()), TimeUnit.NANOSECONDS);
                return;
            } catch (TimeoutException notYet) {
                printed = nanos();
                trial.print("detsim: %s: %s".formatted(trial.subject().spoken(), progress.get()));
            } catch (InterruptedException e) {
                isInterrupted = true;
                Thread.currentThread().interrupt();
                return;
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException unchecked ? unchecked
                        : new IllegalStateException(e.getCause());
            }
        }
    }

    /** Returns a time for a progress line, such as {@code 40 s} or {@code 12 min}. */
    static String roughly(long nanos) {
        long seconds = Math.max(0, Math.ceilDiv(nanos, 1_000_000_000L));
        return seconds < 120 ? seconds + " s" : Figures.count(seconds / 60) + " min";
    }
}
