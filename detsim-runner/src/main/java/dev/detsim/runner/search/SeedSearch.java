package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.SeedRules;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.SweepResult;
import dev.detsim.runner.run.Tally;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the sweep, and keeps what later searches need of it. */
public final class SeedSearch implements Search {
    /** How long a sweep may exceed its deadline to get enough seeds for judging a condition that was never true. */
    private static final Duration OVERTIME = Duration.ofSeconds(5);

    private final Source source;
    private SeedRules rules;
    private Optional<Swept> swept = Optional.empty();

    /** Chooses the seeds, and where their runs come from. By default, these are the seeds of the test, and they run now. */
    public interface Source {
        /** The default. */
        Source OWN = new Source() {
        };

        /** Returns the trial with the seeds to run; empty if they would show nothing. */
        default Optional<Trial> seeds(Trial trial) {
            return Optional.of(trial);
        }

        /** Returns the results of those seeds. */
        default SweepResult sweep(Runs runs, SeedRules rules) {
            return runs.sweep(rules);
        }
    }

    /** A finished sweep. */
    public record Swept(Trial trial, SweepResult result) {
    }

    public SeedSearch(Source source, SeedRules rules) {
        this.source = source;
        this.rules = rules;
    }

    /** Passes each run of the sweep to a later search. */
    void observe(Consumer<RunResult> observer) {
        rules = rules.observedBy(observer);
    }

    /** Returns the sweep; empty if it has not run. */
    public Optional<Swept> swept() {
        return swept;
    }

    @Override
    public Check check() {
        return Check.SEEDS;
    }

    /** The other tests of a plain class still need their seeds. */
    @Override
    public boolean runsAfterFailure(TestRecord record) {
        return record.hasTestsWithoutFinding()
                && record.findings().failingRuns().stream().noneMatch(finding -> Sweep.isHarmful(finding.run()));
    }

    @Override
    public Coverage run(Runs runs) {
        var chosen = source.seeds(runs.trial());
        if (chosen.isEmpty()) {
            return runs.coverage(StopReason.NOT_RUN, "they could not verify the fix");
        }
        var trial = chosen.get();
        int planned = trial.plan().seeds().count();
        var time = runs.context().time();
        var initial = runs.deadline();
        try (var own = runs.of(trial)) {
            var result = source.sweep(own, rules
                    .endingIf(soFar -> soFar.seeds() > 0
                            && (time.first().areAllAlike()
                                    || (planned == Integer.MAX_VALUE && time.first().ignoresSeed()))
                            && !needsMoreSeeds(soFar, runs.record(), planned))
                    .needing(soFar -> time.endsSweep(runs.deadline(), soFar)
                            && (allowsOvertime(initial) || allowsOvertime(runs.deadline()))
                            && needsMoreSeeds(soFar, runs.record(), planned)));
            if (result.passed()) {
                NeverHeld.expect(result.tally(), trial.subject().type(), UnreachedConditions.due(runs.record()));
                if (result.tally().seeds() >= planned && trial.hasDeclaredSeeds()) {
                    result.tally().markWhole();
                }
            }
            swept = Optional.of(new Swept(trial, result));
            if (!trial.isSingleSeed() && runs.record().refusal().isEmpty()) {
                printSummary(trial, result, time.first(),
                        trial.searches().schedules().isEmpty() && !ConditionCheck.lacksSearch(runs.record()));
            } else if (runs.record().refusal().isEmpty()) {
                Summary.runWarnings(result).forEach(trial::print);
            }
            return coverage(runs, trial, result).leavingOut(Summary.leftOut(result));
        }
    }

    private static Coverage coverage(Runs runs, Trial trial, SweepResult result) {
        var time = runs.context().time();
        if (time.isBudgeted() && result.earlyStop().equals(Optional.of(StopReason.OUT_OF_TIME))) {
            String reason = "its share of detsim.budget is used up" + time.variety().remark();
            if (!trial.subject().isOrdinary()) {
                trial.say("ran no more seeds, because " + reason);
            }
            var coverage = runs.coverage();
            return coverage.status() == StopReason.CUT_OFF ? coverage : runs.coverage(coverage.status(), reason);
        }
        return result.cancelled() ? runs.coverage(StopReason.CANCELED, "canceled after %d of %d seeds%s"
                .formatted(result.tally().seeds(), trial.plan().seeds().count(),
                        result.passed() ? ", none of which failed" : ""))
                : runs.coverage();
    }

    private static boolean needsMoreSeeds(Tally soFar, TestRecord record, int planned) {
        return NeverHeld.needsMoreSeeds(soFar, record.subject().type(), planned) || (NeverHeld.isShort(soFar, planned)
                && !soFar.everCounted().containsAll(UnreachedConditions.due(record)));
    }

    private static boolean allowsOvertime(Deadline deadline) {
        return deadline.remaining().plus(OVERTIME).isPositive();
    }

    private static void printSummary(Trial trial, SweepResult sweep, FirstSeeds first, boolean isLast) {
        boolean showsCounters = trial.settings().output().counters();
        trial.print(trial.subject().isOrdinary() && !showsCounters
                ? Summary.ofClass(trial.subject(), trial.plan().seeds(), sweep, first, isLast)
                : Summary.of(trial.subject(), trial.plan().seeds(), sweep, showsCounters, isLast));
        if (sweep.passed() && trial.searches().faults() == 0 && !trial.searches().callSites()) {
            IneffectiveFaults.tooLate(sweep.tally()).ifPresent(trial::warn);
        }
        if (!trial.subject().isOrdinary()) {
            Summary.earlyClasses().ifPresent(trial::print);
        }
    }

    @Override
    public void conclude(TestRecord record) {
        swept.ifPresent(own -> MetConditions.record(own.result().tally(), own.trial().settings(),
                own.trial().around().system()));
        swept.map(Swept::result).ifPresent(sweep -> {
            NeverHeld.note(sweep.tally());
            if (sweep.passed()) {
                UnreachedConditions.note(record, sweep.tally());
            }
        });
    }
}
