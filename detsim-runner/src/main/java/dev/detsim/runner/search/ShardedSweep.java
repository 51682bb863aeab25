package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.jvm.Fingerprints;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.search.shard.MergedUnits;
import dev.detsim.runner.search.shard.Results;
import dev.detsim.runner.search.shard.SearchFiles;
import dev.detsim.runner.search.shard.SweepName;
import dev.detsim.runner.search.shard.Unit;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The shards of one trial, which store their results in a common directory. As a source, it gives the merge step those results. */
public record ShardedSweep(Trial trial, int count, Path directory,
        Baseline baseline) implements SeedSearch.Source {
    Results results() {
        return new Results(directory.toString(), trial.subject());
    }

    Instant dateOf(long seed) {
        return trial.plan().options(seed).plan().date();
    }

    /** Returns what all shards and the merge step must have in common. */
    SweepName name() {
        var options = new StringJoiner(" ");
        trial.settings().given().replayed().stream().filter(setting -> setting.knob() != Knob.OUTPUT)
                .map(Setting::toString).forEach(options::add);
        if (!baseline.entries().isEmpty()) {
            options.add(Knob.BASELINE.key() + " with the digest " + baseline.digest());
        }
        if (trial.searches().hasFaults()) {
            options.add(Knob.ENUMERATE.key() + " with faults or disk states");
        }
        if (trial.searches().callSites()) {
            options.add(Knob.ENUMERATE.key() + " with call sites");
        }
        if (trial.searches().errorHandling()) {
            options.add(Knob.ENUMERATE.key() + " with error handling");
        }
        return new SweepName("%s, %s in %d shards, detsim.failures=%d %s".formatted(trial.subject().qualified(),
                trial.plan().seeds(), count, trial.plan().failures(), options).strip(),
                Fingerprints.of(trial.subject().type(), trial.around().system()).toString(),
                trial.plan().dates().now());
    }

    /** Returns the files for the searches of some tests. {@code own} is empty in the merge step. */
    public SearchFiles searchFiles(String tests, Optional<Unit> own) {
        return new SearchFiles(directory, count, tests, name(), own);
    }

    private MergedUnits read() {
        return new MergedUnits(results(), name(), trial.plan().seeds(), count, this::dateOf);
    }

    @Override
    public Optional<Trial> seeds(Trial usual) {
        try (var merged = read()) {
            return Optional.of(usual.with(usual.plan().dated(usual.plan().dates().but(merged.dates()))));
        }
    }

    @Override
    public SweepResult sweep(Runs runs, SeedRules rules) {
        try (var merged = read()) {
            var sweep =
                    trial.settings().execution().stopAt().isPresent() ? runs.sweep(rules) : runs.sweep(rules,
                            (options, body) -> unmasked(runs, options, merged.run(options, body)), merged);
            // A refusal or a disabled test ends the sweep, but other shards have run their seeds.
            if (sweep.earlyStop().isPresent()) {
                var counted = sweep.failures().stream().map(RunResult::seed).collect(Collectors.toSet());
                merged.forEachFailure(stored -> {
                    var options = runs.trial().plan().options(stored.seed());
                    var run = counted.contains(stored.seed()) ? stored : unmasked(runs, options, stored);
                    if (!counted.contains(run.seed()) && runs.classify(options, run).hasFailed()) {
                        runs.addSeed(options, run);
                    }
                });
            }
            return sweep;
        }
    }

    /** Returns a run from a shard's file, or its repetition if secrets were masked there. The identity of a failure needs its original text. */
    private static RunResult unmasked(Runs runs, RunOptions options, RunResult stored) {
        return !MergedUnits.hasMaskedFailure(stored) ? stored
                : Optional.of(runs.unclassified(options.shown(Printing.OF_FAILURES)))
                        .filter(again -> again.hash() == stored.hash() && again.passed() == stored.passed())
                        .orElse(stored);
    }
}
