package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.common.SeedRunner;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.FailurePart;
import dev.detsim.runner.finding.Need;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.sweep.LostSeed;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Connects a {@link Sweep} to {@link Runs}: it records each seed, publishes findings, prints progress, and decides when to stop. */
final class SweepDriver implements Sweep.Control, Listener {
    /** Real time between two attempts to save findings. */
    private static final Duration POLL = Duration.ofMillis(100);
    /** Maximum number of seeds after a failure that look for its other causes. */
    private static final int SEEDS_FOR_CAUSES = 100;

    private final Runs runs;
    private final SeedRules rules;
    private final Progress progress;
    private final Listener next;
    private final TimeShare time;
    /** The deadline of the sweep, for its workers. */
    private volatile Deadline deadline;
    private long admitted;
    private long known;
    private boolean hasUnsaved;

    SweepDriver(Runs runs, SeedRules rules) {
        this.runs = runs;
        this.rules = rules;
        time = runs.context().time();
        deadline = runs.deadline();
        var trial = runs.trial();
        progress = runs.progress(trial.subject().spoken(), trial.plan().seeds().count());
        next = trial.settings().files().hashes()
                .<Listener>map(file -> new HashFile(file.toString(), trial.subject().qualified(), progress))
                .orElse(progress);
    }

    SweepResult run(SweepPlan plan, SeedRunner runner, RealClocks clocks) {
        try (var _ = LastWords.of(() -> runs.trial().print(progress.line() + "; the JVM was shut down"))) {
            var result = new Sweep(plan, clocks, this).run(limited(plan, runner), runs.trial().body(), this);
            result.tally().addCountedElsewhere(runs.context().counted());
            result.tally().addKnown(known);
            if (result.earlyStop().isEmpty() && !runs.deadline().isSet() && !runs.record().isShard()) {
                collectCauses(plan.seeds(), (int) admitted);
            }
            return result;
        }
    }

    /**
     * A sweep ends at its first failure, but one bug can have several causes, such as a kill and a partition. Each needs a baseline entry, so the
     * next seeds look for the others. Otherwise, each build would print just one more entry.
     */
    private void collectCauses(Seeds seeds, int next) {
        var failures = runs.record().missing().stream().map(FailurePart::id)
                .filter(id -> !id.needs().isEmpty() && !id.needs().contains(Need.UNDISTURBED)).map(EntryId::failure)
                .collect(Collectors.toSet());
        if (failures.isEmpty() || next >= seeds.count() || runs.isHarmed()) {
            return;
        }
        runs.forEach(Math.min(SEEDS_FOR_CAUSES, seeds.count() - next), index -> {
            var outcome = runs.tryOut(runs.trial().plan().options(seeds.at(next + index)).shown(Printing.NOTHING));
            outcome.missing().stream().filter(part -> failures.contains(part.id().failure()))
                    .forEach(runs.record()::addCause);
            return !Sweep.isHarmful(outcome.run());
        }, _ -> {});
    }

    /** The first seed of each worker always runs to its end, unless a seed has run ahead. */
    private SeedRunner limited(SweepPlan plan, SeedRunner runner) {
        return (options, body) -> {
            boolean isFirst =
                    first().runs().isEmpty() && IntStream.range(0, Math.min(plan.parallel(), plan.seeds().count()))
                            .anyMatch(index -> plan.seeds().at(index) == options.seed());
            return runs.timed(isFirst ? options : runs.limited(options, deadline), own -> runner.run(own, body));
        };
    }

    @Override
    public FirstSeeds first() {
        return time.first();
    }

    @Override
    public RunResult admit(RunResult run) {
        // Without a budget, only the race detector asks, and only whether there was a second thread.
        if (admitted++ >= first().runs().size() && (time.isBudgeted() || !time.variety().isConcurrent())) {
            time.variety().add(run);
        }
        deadline = runs.deadline();
        if (!LostSeed.is(run) && Overruns.busiestThread(run).isEmpty()) {
            rules.observer().accept(run);
        }
        var options = runs.trial().plan().options(run.seed());
        var outcome = runs.addSeed(options, run);
        runs.reportCutOff(outcome, "seed " + run.seed(), () -> Optional.of(new Occurrence.Seed(options.plan())));
        if (outcome.kind() == RunOutcome.Kind.KNOWN && Tally.isAborted(outcome.run())) {
            known++;
        }
        return outcome.run();
    }

    @Override
    public Optional<StopReason> stop(Tally soFar) {
        if (runs.isAlwaysRefused()) {
            return Optional.of(StopReason.REFUSED);
        } else if (runs.isCanceled()) {
            return Optional.of(StopReason.CANCELED);
        }
        var reason = rules.isEnough().test(soFar) ? Optional.of(StopReason.COMPLETE)
                : Optional.of(StopReason.OUT_OF_TIME)
                        .filter(_ -> soFar.seeds() > 0 && isOutOfTime(soFar));
        return reason.filter(_ -> !rules.needsMore().test(soFar));
    }

    private boolean isOutOfTime(Tally soFar) {
        return time.endsSweep(runs.deadline(), soFar)
                || (runs.hasFailed()
                        && time.isReportDue(runs.trial().settings().execution().explain(), this::mayReportMore));
    }

    /** A simulation continues after a failure only if the user has asked for several. */
    private boolean mayReportMore() {
        return !runs.trial().subject().isOrdinary() || runs.trial().settings().overrides().wantsSeveralFailures()
                || runs.record().hasTestsWithoutFinding();
    }

    @Override
    public void ran(RunResult result) {
        next.ran(result);
    }

    @Override
    public void went(Tally tally) {
        hasUnsaved = runs.context().log().publish(Integer.MAX_VALUE);
        next.went(tally);
    }

    @Override
    public Duration patience() {
        var wanted = next.patience();
        return hasUnsaved && wanted.compareTo(POLL) > 0 ? POLL : wanted;
    }
}
