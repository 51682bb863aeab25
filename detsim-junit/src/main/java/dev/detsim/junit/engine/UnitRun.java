package dev.detsim.junit.engine;

import dev.detsim.RunResult;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.shard.SweepName;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.shard.UnitWriter;
import dev.detsim.runner.sweep.Tally;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Runs the seeds of one unit, and leaves their results for the report on all. A seed that fails is a result as any other, and fails nothing
 * here: schedulers would start the job again.
 */
final class UnitRun {
    /** Real time between two looks at what other units have found: a thousand workers may look into one directory. */
    private static final long LOOK = Duration.ofSeconds(10).toNanos();

    private final Trial trial;
    private final Unit unit;
    private final Results results;
    private final SweepName name;
    private final SimulationRun run;
    private long next;
    private boolean isNeedless;

    /** For a unit of this sweep; {@code run} is that of its seeds alone. */
    UnitRun(SimulationRun run, Unit unit, Results results, SweepName name) {
        this.trial = run.trial();
        this.run = run;
        this.unit = unit;
        this.results = results;
        this.name = name;
        this.next = trial.around().clocks().nanos();
    }

    Verdicts run(SeedProcesses jvms, Predicate<Tally> enough) {
        var began = Instant.now();
        var seen = Verdicts.NONE;
        try (var writer = new UnitWriter(results, unit, name, seed -> trial.plan().options(seed).plan().date())) {
            var result = run.sweep(jvms, writer::write, this::name, tally -> enough.test(tally) || isNeedless());
            var ran = "%s of %s".formatted(Figures.count(result.tally().seeds()), trial.plan().seeds());
            if (isNeedless && result.cancelled()) {
                print("stopped", "stopped after " + ran + ", because enough seeds failed in earlier shards");
            } else if (result.cancelled()) {
                print("canceled", "canceled after " + ran);
            } else {
                print("done", "ran %s, %s failed; the results are in %s".formatted(ran,
                        Figures.count(result.failures().size()), writer.done(result, began, Instant.now())));
            }
            seen = Verdicts.unjudged(result.tally());
        }
        return seen;
    }

    /** One JVM would have stopped before these seeds. With ordinary tests it goes on until each has failed, and so do units. */
    private boolean isNeedless() {
        var now = trial.around().clocks().nanos();
        if (!isNeedless && !trial.subject().isOrdinary() && now - next >= 0) {
            next = now + LOOK;
            isNeedless = results.failedBefore(unit) >= trial.plan().failures();
        }
        return isNeedless;
    }

    /** At once: the report is made when all units are done. */
    private void name(RunResult result) {
        trial.around().console().err().println(tag("seed-failed") + Failure.inBrief(trial.subject(), result));
    }

    private void print(String status, String text) {
        trial.around().console().err().println(tag(status) + trial.subject().spoken() + ": " + text);
    }

    /** Returns the machine-readable start of a line. The Spark driver reads this tag, and nothing after it. */
    private String tag(String status) {
        return "detsim: [shard=" + unit.index() + " status=" + status + "] ";
    }
}
