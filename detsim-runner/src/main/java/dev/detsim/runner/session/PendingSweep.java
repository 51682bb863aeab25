package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.compare.Outlines;
import dev.detsim.runner.coverage.StopReason;
import dev.detsim.runner.executor.Overruns;
import dev.detsim.runner.executor.RunTarget;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.launch.Interrupts;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.report.Progress;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.FirstSeeds;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.sweep.TimeShare;
import dev.detsim.runner.sweep.Variety;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A subject that waits for its share of a time budget. It runs its first seeds, but leaves judging them to its session. */
final class PendingSweep implements TimeBudget.Claim {
    /** Maximum number of events that the outline of a waiting result keeps. */
    private static final int KEPT_EVENTS = 1 << 14;

    private final Supplier<Setup> setUp;
    private final SeedProcesses jvms;
    private final Variety variety = new Variety();
    private @Nullable Trial trial;
    private Consumer<RunResult> announcer = _ -> {};
    private FirstSeeds first = FirstSeeds.NONE;
    private boolean hasEnded;

    PendingSweep(Supplier<Setup> setUp, SeedProcesses jvms) {
        this.setUp = setUp;
        this.jvms = jvms;
    }

    @Override
    public void runBatch(Deadline deadline) {
        try (var interrupts = Interrupts.suspend()) {
            if (trial == null) {
                var setup = setUp.get();
                trial = setup.trial();
                announcer = new LiveLog(setup, List.of(), () -> {})::announceEarly;
            }
            int count = Math.min(trial.plan().parallel(), trial.plan().seeds().count() - first.runs().size());
            if (count > 0 && !hasEnded) {
                run(trial, trial.plan().seeds().part(first.runs().size(), count), deadline);
            }
            interrupts.check();
        } catch (RuntimeException | Error e) {
            first = first.endedBy(e);
            hasEnded = true;
        }
    }

    private void run(Trial own, Seeds seeds, Deadline deadline) {
        var runs = new ArrayList<RunResult>();
        var progress =
                new Progress(own.subject().spoken(), own.plan().seeds().count(), own.settings().output().progress(),
                        own.around().clocks()::nanos, own.around().console().err());
        progress.watch(own.plan());
        Worlds.prefixOutput(own.settings().output().nodes() == Settings.NodeOutput.PREFIXED);
        try (var target = new RunTarget(own, jvms, seeds.count())) {
            var sweep = new Sweep(own.plan().with(seeds, Integer.MAX_VALUE), target.clocks(), progress);
            var visible = target.visible();
            var usual = first.coldTime();
            SeedRunner limited = (options, body) -> visible.run(Overruns.limited(options, deadline, usual), body);
            var result = sweep.run(limited, own.body(), new Sweep.Control() {
                @Override
                public Optional<StopReason> stop(Tally soFar) {
                    return Optional.empty();
                }

                @Override
                public RunResult admit(RunResult run) {
                    variety.add(run);
                    announcer.accept(run);
                    runs.add(Outlines.thinned(run, KEPT_EVENTS));
                    return Overruns.withoutVerdict(run);
                }
            });
            first = first.and(runs, result.cost());
            // The other tests of a plain class still need their seeds.
            hasEnded = result.failures().stream().anyMatch(run -> run.tests().isEmpty() || Sweep.isHarmful(run));
        }
    }

    @Override
    public FirstSeeds first() {
        return first;
    }

    @Override
    public Variety variety() {
        return variety;
    }

    @Override
    public boolean hasSearches() {
        return trial != null && trial.searches().hasAny();
    }

    @Override
    public double neededNanos() {
        if (trial == null) {
            return 0;
        } else if (hasSearches() || trial.settings().execution().check() > 0) {
            return Double.POSITIVE_INFINITY;
        }
        int batches = hasEnded ? 0
                : Math.ceilDiv(trial.plan().seeds().count() - first.runs().size(), trial.plan().parallel());
        return batches * (double) first.warmTime().toNanos() + (double) timeAfterSeeds(trial).toNanos();
    }

    private Duration timeAfterSeeds(Trial own) {
        if (first.runs().stream().anyMatch(Tally::hasFailed)) {
            return TimeShare.ofReport(own.settings().execution().explain());
        }
        return variety.isConcurrent() && own.races().mode() != RaceRules.Mode.OFF ? first.detectorTime()
                : Duration.ZERO;
    }
}
