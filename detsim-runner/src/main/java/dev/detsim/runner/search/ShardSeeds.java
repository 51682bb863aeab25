package dev.detsim.runner.search;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.search.shard.ShardEvent;
import dev.detsim.runner.search.shard.Unit;
import dev.detsim.runner.search.shard.UnitWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Runs one shard's part of the seeds, and stores the results in one file. */
public final class ShardSeeds implements Search {
    /** Real time between two looks at the results of other shards. A thousand jobs may share the directory. */
    private static final Duration POLL = Duration.ofSeconds(10);

    private final ShardedSweep sweep;
    private final Trial trial;
    private final Unit shard;
    private final SeedRules rules;
    private Deadline nextPoll;
    private boolean isNeedless;

    public ShardSeeds(ShardedSweep sweep, Unit shard, SeedRules rules) {
        this.sweep = sweep;
        this.trial = sweep.trial();
        this.shard = shard;
        this.rules = rules;
        this.nextPoll = Deadline.after(Duration.ZERO, trial.around().clocks()::nanos);
    }

    @Override
    public Check check() {
        return Check.SEEDS;
    }

    @Override
    public boolean runsAfterFailure(TestRecord record) {
        return true;
    }

    @Override
    public Coverage run(Runs runs) {
        var seeds = shard.of(trial.plan().seeds());
        if (seeds.count() == 0 && !trial.searches().hasAny()) {
            return runs.coverage();
        }
        var began = Instant.now();
        try (var own = runs.of(trial.with(trial.plan().with(seeds, trial.plan().failures())));
                var writer = new UnitWriter(sweep.results(), shard, sweep.name(), sweep::dateOf)) {
            var result = own.sweep(SeedRules.until(rules.isEnough().or(_ -> isNeedless())).observedBy(writer::write));
            var ran =
                    seeds.count() == 0 ? "no seed" : "%s of %s".formatted(Figures.count(result.tally().seeds()), seeds);
            if (isNeedless && result.earlyStop().isPresent()) {
                announce(ShardEvent.Status.STOPPED,
                        "stopped after " + ran + ", because enough seeds failed in earlier shards");
            } else if (result.cancelled()) {
                announce(ShardEvent.Status.CANCELED, "canceled after " + ran);
            } else {
                announce(ShardEvent.Status.DONE, "ran %s, %s failed; the results are in %s".formatted(ran,
                        Figures.count(result.failures().size()), writer.done(result, began, Instant.now())));
            }
            return runs.coverage();
        }
    }

    /** Returns whether the merge step will not read this shard's file. It reads all files of a plain test class. */
    private boolean isNeedless() {
        if (!isNeedless && !trial.subject().isOrdinary() && nextPoll.isOver()) {
            nextPoll = Deadline.after(POLL, trial.around().clocks()::nanos);
            isNeedless = sweep.results().failedBefore(shard) >= trial.plan().failures();
        }
        return isNeedless;
    }

    /** Names a failing seed at once, because its report comes only after all shards are done. */
    @Override
    public boolean announce(Occurrence failed) {
        announce(ShardEvent.Status.SEED_FAILED, Optional.of(failed.run().seed()),
                Failure.inBrief(trial.subject(), failed.run()));
        return true;
    }

    private void announce(ShardEvent.Status status, String text) {
        announce(status, Optional.empty(), trial.subject().spoken() + ": " + text);
    }

    private void announce(ShardEvent.Status status, Optional<Long> seed, String text) {
        var line = "detsim: [shard=" + shard.index() + " status=" + status + "] " + text;
        sweep.results().add(new ShardEvent(shard.index(), trial.subject().qualified(), status, seed, line));
        trial.print(line);
    }
}
