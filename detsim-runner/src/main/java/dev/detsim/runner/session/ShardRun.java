package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.shard.ShardEvent;
import dev.detsim.runner.shard.ShardEvent.Status;
import dev.detsim.runner.shard.SweepName;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.shard.UnitWriter;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Judge;
import dev.detsim.runner.verdict.Verdicts;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/** Runs the seeds of one shard and stores their results. A failing seed does not fail the job, because a scheduler would retry it. */
final class ShardRun {
    /** Real time between two looks at the results of other shards, in nanoseconds. A thousand jobs may share the directory. */
    private static final long POLL_NANOS = Duration.ofSeconds(10).toNanos();

    private final Trial trial;
    private final Unit shard;
    private final Results results;
    private long nextPoll;
    private boolean isNeedless;

    /** Creates the run of a trial that has only the seeds of this shard. */
    ShardRun(Trial trial, Unit shard, Results results) {
        this.trial = trial;
        this.shard = shard;
        this.results = results;
        this.nextPoll = trial.around().clocks().nanos();
    }

    Verdicts run(SweepName name, Resources resources, Predicate<Tally> enough) {
        var began = Instant.now();
        try (var writer = new UnitWriter(results, shard, name, seed -> trial.plan().options(seed).plan().date())) {
            var loop = new SeedLoop(trial, RunFiles.of(trial), resources, tally -> enough.test(tally) || isNeedless());
            var sweep = loop.run(resources.jvms(),
                    resources.results().log(trial, new Told(loop.lastListener(), writer::write), this::announce));
            var ran = "%s of %s".formatted(Figures.count(sweep.tally().seeds()), trial.plan().seeds());
            if (isNeedless && sweep.cancelled()) {
                announce(Status.STOPPED, "stopped after " + ran + ", because enough seeds failed in earlier shards");
            } else if (sweep.cancelled()) {
                announce(Status.CANCELED, "canceled after " + ran);
            } else {
                announce(Status.DONE, "ran %s, %s failed; the results are in %s".formatted(ran,
                        Figures.count(sweep.failures().size()), writer.done(sweep, began, Instant.now())));
            }
            return Judge.deferred(sweep.tally());
        }
    }

    /** Returns whether a sweep in one JVM would have stopped before these seeds. A plain test class goes on until each test has failed. */
    private boolean isNeedless() {
        long now = trial.around().clocks().nanos();
        if (!isNeedless && !trial.subject().isOrdinary() && now - nextPoll >= 0) {
            nextPoll = now + POLL_NANOS;
            isNeedless = results.failedBefore(shard) >= trial.plan().failures();
        }
        return isNeedless;
    }

    /** Names a failing seed at once, because its report comes only after all shards are done. */
    private void announce(RunResult failed) {
        announce(Status.SEED_FAILED, Optional.of(failed.seed()), Failure.inBrief(trial.subject(), failed));
    }

    private void announce(Status status, String text) {
        announce(status, Optional.empty(), trial.subject().spoken() + ": " + text);
    }

    private void announce(Status status, Optional<Long> seed, String text) {
        var line = "detsim: [shard=" + shard.index() + " status=" + status + "] " + text;
        results.add(new ShardEvent(shard.index(), trial.subject().qualified(), status, seed, line));
        trial.print(line);
    }
}
