package dev.detsim.runner.phase;

import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.executor.SeedRules;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.search.CaseSearch;
import dev.detsim.runner.search.FaultResults;
import dev.detsim.runner.shard.ShardEvent;
import dev.detsim.runner.shard.StoredSearch;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.shard.UnitWriter;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import dev.detsim.runner.verdict.Finding;
import dev.detsim.runner.verdict.TestRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs one shard's part of the fault search and of the seeds, and stores the results in one file. */
public final class ShardPhase implements Phase, FaultPhase.Source {
    /** Real time between two looks at the results of other shards. A thousand jobs may share the directory. */
    private static final Duration POLL = Duration.ofSeconds(10);

    private final ShardedSweep sweep;
    private final Trial trial;
    private final Unit shard;
    private final SeedRules rules;
    private final List<StoredSearch> searches = new ArrayList<>();
    private Deadline nextPoll;
    private boolean isNeedless;

    public ShardPhase(ShardedSweep sweep, Unit shard, SeedRules rules) {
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
    public Optional<FaultResults> cases(CaseSearch faults, Runs runs) {
        var own = faults.run(shard.index(), shard.count());
        searches.add(new StoredSearch(faults.check(), faults.name(), own, Set.copyOf(runs.context().counted()),
                runs.record().known(faults.check())));
        trial.say("this shard's part of the %s: %s, %s".formatted(
                faults.check() == Check.FAULTS ? "fault search" : "search by call site",
                Figures.count(own.runs().total(), "run"),
                own.findings().isEmpty() ? own.runs().text() : "some failed"));
        return Optional.empty();
    }

    @Override
    public Coverage run(Runs runs) {
        var seeds = shard.of(trial.plan().seeds());
        if (seeds.count() == 0 && searches.isEmpty()) {
            return runs.coverage();
        }
        var began = Instant.now();
        try (var own = runs.of(trial.with(trial.plan().with(seeds, trial.plan().failures())));
                var writer = new UnitWriter(sweep.results(), shard, sweep.name(), sweep::dateOf)) {
            searches.forEach(stored -> writer.write(stored, runs.record().failures() > 0));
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

    /** Returns whether the merge step will not read this shard's file. It reads all files of a fault search or a plain test class. */
    private boolean isNeedless() {
        if (!isNeedless && !trial.subject().isOrdinary() && searches.isEmpty() && nextPoll.isOver()) {
            nextPoll = Deadline.after(POLL, trial.around().clocks()::nanos);
            isNeedless = sweep.results().failedBefore(shard) >= trial.plan().failures();
        }
        return isNeedless;
    }

    /** Names a failing seed at once, because its report comes only after all shards are done. */
    @Override
    public boolean announce(Finding failed) {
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
