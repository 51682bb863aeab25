package dev.detsim.runner.session;

import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Mode.Sharding;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.shard.MergedUnits;
import dev.detsim.runner.shard.Results;
import dev.detsim.runner.shard.Scheduler;
import dev.detsim.runner.shard.SweepName;
import dev.detsim.runner.shard.Unit;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The shards of one trial, which store their results in a common directory. */
record Shards(Trial trial, Sharding sharding) {
    /** Returns the shard that this job runs, or throws if neither the options nor a job scheduler name one. */
    static Unit own(Mode.Shard mode, Map<String, String> environment) {
        int count = mode.sharding().count();
        var index = mode.index().isPresent() ? mode.index() : Scheduler.index(environment);
        return new Unit(index.orElseThrow(() -> new IllegalArgumentException(
                """
                        detsim.shards is [%d], but this job has no shard number: expected a job scheduler to set one of %s. \
                        Otherwise set detsim.shard to a number from 0 to %d, or set detsim.shard=merge to report on all shards"""
                        .formatted(count, Scheduler.variables(), count - 1))),
                count);
    }

    /** Runs the seeds of one shard. */
    Verdicts run(Unit shard, Resources resources, Predicate<Tally> enough) {
        var seeds = shard.of(trial.plan().seeds());
        if (seeds.count() == 0) {
            return Verdicts.NONE;
        }
        var part = trial.with(trial.plan().with(seeds, trial.plan().failures()));
        return new ShardRun(part, shard, results()).run(name(), resources, enough);
    }

    /** Judges the results of all shards. */
    Verdicts merge(Resources resources, Predicate<Tally> enough) {
        try (var merged = new MergedUnits(results(), name(), trial.plan().seeds(), sharding.count(),
                seed -> trial.plan().options(seed).plan().date())) {
            var plan = trial.plan().dated(trial.plan().dates().but(merged.dates()));
            return new SweepRun(trial.with(plan), resources, enough).merge(merged).verdicts();
        }
    }

    private Results results() {
        return new Results(sharding.directory().toString(), trial.subject());
    }

    /** Returns what all shards of the trial must have in common. */
    private SweepName name() {
        var options = trial.settings().given().replayed().stream().filter(setting -> setting.knob() != Knob.OUTPUT)
                .map(Setting::toString).collect(Collectors.joining(" "));
        return new SweepName("%s, %s in %d shards, detsim.failures=%d %s".formatted(trial.subject().qualified(),
                trial.plan().seeds(), sharding.count(), trial.plan().failures(), options).strip(),
                trial.fingerprint().toString(), trial.plan().dates().now());
    }
}
