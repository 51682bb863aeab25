package dev.detsim.runner.session;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.core.run.SharedStatics;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.check.Ledger;
import dev.detsim.runner.failure.FailurePipeline;
import dev.detsim.runner.failure.InputShrinker;
import dev.detsim.runner.failure.ReportedFailure;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings.NodeOutput;
import dev.detsim.runner.report.CheckReport;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.FailureGroup;
import dev.detsim.runner.report.IneffectiveFaults;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.report.Summary;
import dev.detsim.runner.shard.MergedUnits;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.PlannedRun;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Judge;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** One sweep from start to end: runs the seeds, reports their failures, computes the verdicts, and saves the results. */
final class SweepRun {
    /** Number of failing seeds that a sweep names, apart from those that fail in a new way; it may find thousands. */
    private static final int MOST_NAMED = 10;

    private final Trial trial;
    private final Resources resources;
    private final Predicate<Tally> enough;
    private final RunFiles files;
    /** Empty unless the trial is a property whose seeds choose their inputs. */
    private final Optional<PropertyJudge> property;
    private final Instant began = Instant.now();
    private final Map<String, ReportedFailure> reports = new HashMap<>();
    private final Set<String> signatures = new HashSet<>();
    private int named;

    /** The verdicts, and the sweep that they are based on. */
    record Result(Verdicts verdicts, SweepResult sweep) {
    }

    SweepRun(Trial trial, Resources resources, Predicate<Tally> enough) {
        this.trial = trial;
        this.resources = resources;
        this.enough = enough;
        this.files = RunFiles.of(trial);
        var mode = trial.settings().mode();
        this.property = trial.property()
                .filter(_ -> !(mode instanceof Mode.SingleSeed || mode instanceof Mode.PlanReplay)
                        && !(mode instanceof Mode.FixVerification && trial.plan().seeds() instanceof Seeds.Listed)
                        && trial.settings().overrides().sample().isEmpty())
                .map(PropertyJudge::new);
    }

    /** Runs the seeds of the trial. */
    Result run() {
        return run(Optional.empty(), Optional.empty());
    }

    /** Judges the results that shards have stored, and runs only the seeds that need a report. */
    Result merge(MergedUnits shards) {
        return run(Optional.of(shards), Optional.empty());
    }

    /** Runs a plan that has just failed. If it passes now, the test fails with {@code earlierFailure}. */
    Result confirm(Throwable earlierFailure) {
        return run(Optional.empty(), Optional.of(earlierFailure));
    }

    private Result run(Optional<MergedUnits> shards, Optional<Throwable> earlierFailure) {
        prepare();
        long cpuAtStart = trial.around().clocks().cpuNanos();
        var loop = new SeedLoop(trial, files, resources,
                tally -> enough.test(tally) || Refusals.isAnyIn(trial.subject(), tally));
        var ledger = new Ledger(trial.settings().execution().check(),
                new Told(loop.lastListener(), run -> property.ifPresent(judge -> judge.add(run))));
        var log = resources.results().log(trial, ledger, this::announce);
        var found =
                shards.isPresent() ? loop.read(shards.get(), resources.jvms(), log) : loop.run(resources.jvms(), log);
        long nanosPerSeed = (trial.around().clocks().cpuNanos() - cpuAtStart) / Math.max(1, found.tally().seeds());
        var sweep = InputShrinker.shrink(trial, found, resources.jvms());

        var verdicts = refusal(sweep).orElseGet(() -> judge(sweep, ledger, earlierFailure));
        NeverHeld.note(sweep.tally());
        resources.summary().addKnownFailures(trial.subject(), sweep.tally());
        PlannedRun.sign(trial);
        var races = new RaceSearch(trial, nanosPerSeed);
        var last = verdicts.hasPassed() && !(trial.settings().mode() instanceof Mode.FlakySearch)
                ? verdicts.with(races.run(resources.jvms())) : verdicts;
        resources.results().finished(trial,
                () -> new TestReports(trial, began, reports).of(sweep, last, races.found()));
        return new Result(last, sweep);
    }

    private void prepare() {
        resources.results().started(trial.subject());
        trial.settings().output().fingerprint().flatMap(earlier -> trial.fingerprint().differenceFrom(earlier))
                .ifPresent(difference -> trial.print("detsim: " + difference));
        Worlds.prefixOutput(trial.settings().output().nodes() == NodeOutput.PREFIXED);
    }

    /** A single seed prints its own result, and so does the search for order-dependent tests. */
    private void announce(RunResult failed) {
        boolean isNew = !trial.isFlakySearch() && signatures.add(FailureGroup.signature(failed));
        if (!trial.isSingleSeed() && trial.subject().orderDependence().isEmpty()
                && Refusals.of(trial.subject(), failed).isEmpty()
                && (named++ < MOST_NAMED || isNew)) {
            trial.print("detsim: " + Failure.inBrief(trial.subject(), failed));
        }
    }

    private Optional<Verdicts> refusal(SweepResult sweep) {
        var reason = Refusals.first(trial.subject(), sweep);
        return reason.map(text -> {
            var part = Refusals.part(trial.subject(), sweep, text);
            trial.print(Refusals.text(part.orElse(trial.subject()), text));
            return Verdicts.refused(text, part);
        });
    }

    private Verdicts judge(SweepResult sweep, Ledger ledger, Optional<Throwable> earlierFailure) {
        if (!trial.isSingleSeed() && !trial.isFlakySearch()) {
            printSummary(sweep);
        }
        var verdicts = reportFailures(sweep).verdicts(trial.subject().type(), trial.plan().seeds().count());
        if (sweep.passed() && earlierFailure.isPresent()) {
            return verdicts.with(new TestOutcome.Failed(earlierFailure.get()));
        }
        var failure =
                property.filter(_ -> sweep.passed() && !sweep.cancelled()).flatMap(judge -> judge.failure(this::warn));
        if (failure.isPresent()) {
            return verdicts.with(new TestOutcome.Failed(failure.get()));
        }
        return verdicts.whole() instanceof TestOutcome.Passed ? verdicts.with(checkDeterminism(ledger)) : verdicts;
    }

    private void warn(String warning) {
        trial.print("detsim: warning: %s: %s".formatted(trial.subject().spoken(), warning));
    }

    /** Replays, shrinks and reports the failures of a sweep, and returns the judge of that sweep. */
    private Judge reportFailures(SweepResult sweep) {
        reports.putAll(new FailurePipeline(trial, resources.budget(), files).process(sweep));
        return new Judge(sweep, test -> requireNonNull(reports.get(test)).error());
    }

    private void printSummary(SweepResult sweep) {
        trial.print(Summary.of(trial.subject(), trial.plan().seeds(), sweep, trial.settings().output().counters()));
        if (sweep.passed() && trial.searches().faults() == 0) {
            IneffectiveFaults.tooLate(sweep.tally()).ifPresent(this::warn);
        }
        var early = SharedStatics.loadedTooEarly();
        if (!early.isEmpty()) {
            trial.print("detsim: " + early.size()
                    + " classes were loaded before the agent started, so all seeds and nodes share their static fields: "
                    + String.join(", ", early) + ". Start the JVM with -javaagent:<path of detsim-agent.jar>");
        }
    }

    private TestOutcome checkDeterminism(Ledger ledger) {
        int seeds = ledger.reversed().count();
        if (seeds == 0) {
            return new TestOutcome.Passed();
        }
        var name = trial.subject().spoken();
        var check = new CheckRun(trial, resources.summary().baseline()).run(resources.jvms(), ledger,
                SeedLoop.progress(trial, name + ", check", seeds),
                enough);
        trial.print(Summary.ofCheck(name, check.sweep(), seeds, check.jvms()));
        if (check.mismatch().isPresent()) {
            var report = new CheckReport(trial.around().tool(), trial.fingerprint(), trial.settings());
            return new TestOutcome.Failed(report.error(check.mismatch().get()));
        }
        return reportFailures(check.sweep()).interrupted(trial.plan().seeds().count()).orElse(new TestOutcome.Passed());
    }
}
