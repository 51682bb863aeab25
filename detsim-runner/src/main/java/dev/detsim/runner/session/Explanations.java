package dev.detsim.runner.session;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.executor.RunContext;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.failure.FailurePipeline;
import dev.detsim.runner.failure.Grouping;
import dev.detsim.runner.failure.InputShrinker;
import dev.detsim.runner.failure.ReportedCauses;
import dev.detsim.runner.failure.ReportedFailure;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.identity.FailureKey;
import dev.detsim.runner.launch.GradleWorker;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.SeedReport;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.Seeds;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Evidence;
import dev.detsim.runner.verdict.Finding;
import dev.detsim.runner.verdict.TestRecord;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the reports on a subject's findings, and attaches them to its record. Whatever happens here, the findings still fail their tests. */
final class Explanations {
    /** Maximum number of reports on tests that already have one. */
    private static final int MOST_FURTHER = 20;

    private final Setup setup;
    private final RunContext context;
    private final Budget budget;
    private final ReportedCauses causes;
    private final IdentityHashMap<Finding, Map<String, ReportedFailure>> reports = new IdentityHashMap<>();
    /** The suffixes that keep the files of several reported plans with the same seed apart. */
    private final IdentityHashMap<Finding, String> suffixes = new IdentityHashMap<>();

    Explanations(Setup setup, RunContext context, Budget budget, ReportedCauses causes) {
        this.setup = setup;
        this.context = context;
        this.budget = budget;
        this.causes = causes;
    }

    /** Reports the first failure of each test, and the first seed of each further failure. */
    void write() {
        budget.startReports(context.time());
        var findings = context.record().findings();
        var seen = new HashMap<String, Set<FailureKey>>();
        int further = 0;
        for (var finding : findings) {
            var first = finding.failures().keySet().stream().filter(test -> !seen.containsKey(test)).toList();
            var distinct = finding.failures().keySet().stream()
                    .filter(test -> seen.computeIfAbsent(test, _ -> new HashSet<>())
                            .add(setup.triage().identity().key(finding.failureOf(test))))
                    .toList();
            boolean hasFurther =
                    distinct.size() > first.size() && reportsEachFailure(finding) && further++ < MOST_FURTHER;
            if (hasFurther || !first.isEmpty()) {
                explain(finding, hasFurther ? distinct : first, first, findings).forEach((test, explanation) -> {
                    if (first.contains(test)) {
                        context.record().explain(test, explanation);
                    } else {
                        setup.trial().say("another failure:\n" + explanation.report());
                        GradleWorker.show("detsim: another failure:\n" + explanation.report());
                    }
                });
            }
        }
    }

    /** A search lists its further failures with their plans. A plain class continues after a failure without being asked to. */
    private boolean reportsEachFailure(Finding finding) {
        return isOfSweep(finding) && !LostSeed.is(finding.run())
                && (finding.run().tests().isEmpty() || setup.trial().settings().overrides().wantsSeveralFailures());
    }

    private static boolean isOfSweep(Finding finding) {
        return finding.origin() instanceof Finding.Seed && finding.check() != Check.RACES;
    }

    private Map<String, TestRecord.Explanation> explain(Finding finding, List<String> tests, List<String> first,
            List<Finding> all) {
        try {
            return runStages(finding, tests, first, all);
        } catch (RuntimeException | LinkageError | AssertionError | VirtualMachineError e) {
            var trial = trialOf(finding);
            return tests.stream().collect(Collectors.toMap(test -> test, test -> unclassified(
                    trial.reportWriter().unexplained(FailurePipeline.notReplayed(trial, finding.run().of(test)), e))));
        }
    }

    private Map<String, TestRecord.Explanation> runStages(Finding finding, List<String> tests, List<String> first,
            List<Finding> all) {
        long namesakes = suffixes.keySet().stream().filter(other -> other.run().seed() == finding.run().seed()).count();
        suffixes.put(finding, namesakes == 0 ? "" : "-" + (namesakes + 1));
        var trial = trialOf(finding);
        if (finding.run().failure().orElse(null) instanceof DataRaceError) {
            return Map.of(TestRecord.WHOLE, unclassified(races(finding, trial)));
        }
        var others = all.stream()
                .filter(other -> !first.isEmpty() && isOfSweep(other) && other.run().seed() != finding.run().seed())
                .map(Finding::run).toList();
        var run = !isOfSweep(finding) ? repeated(finding, trial)
                : first.isEmpty() ? finding.run()
                        : InputShrinker.shrink(trial, finding.run(), others, context.jvms(), budget.realTime());
        var confirmed = tests.stream().filter(test -> (run.tainted() || Tally.hasFailed(run.of(test)))
                && (test.equals(TestRecord.WHOLE) || run.tests().containsKey(test))).toList();
        var files = reports.isEmpty() ? RunFiles.of(trial) : RunFiles.of(trial).onlyOutput();
        var written = confirmed.isEmpty() ? Map.<String, ReportedFailure>of()
                : new FailurePipeline(trial, budget, files, grouping(trial, first, all))
                        .process(run, confirmed, others.stream().filter(other -> other.seed() != run.seed()).toList(),
                                context.record().evidence());
        reports.put(finding, written);
        var explanations = new LinkedHashMap<String, TestRecord.Explanation>();
        for (String test : tests) {
            sayWhyItCounts(finding, test);
            explanations.put(test, Optional.ofNullable(written.get(test)).map(Explanations::explanation)
                    .orElseGet(() -> unclassified(notReplayed(finding, test))));
        }
        return explanations;
    }

    private static TestRecord.Explanation explanation(ReportedFailure report) {
        return new TestRecord.Explanation(report.error(),
                report.failure().diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone),
                report.cause().map(cause -> new SummaryRow.Group(cause, report.shared().isEmpty())));
    }

    private Grouping grouping(Trial trial, List<String> tests, List<Finding> all) {
        return new Grouping(trial, causes, Set.copyOf(tests),
                tests.stream().filter(test -> alwaysFails(test, all)).collect(Collectors.toSet()));
    }

    /** Returns whether a test has run with several seeds, and has had the same failure in all of them. */
    private boolean alwaysFails(String test, List<Finding> all) {
        var failures = all.stream().filter(finding -> isOfSweep(finding) && finding.failures().containsKey(test))
                .map(finding -> setup.triage().identity().key(finding.failureOf(test))).toList();
        return failures.size() > 1 && Set.copyOf(failures).size() == 1
                && context.record().evidence().getOrDefault(test, Evidence.NONE).passingSeed().isEmpty();
    }

    /** A search makes its runs without output, and may steer them in ways that a plan only imitates. */
    private RunResult repeated(Finding finding, Trial trial) {
        try (var runs = new Runs(context, trial.with(trial.plan().with(Seeds.of(List.of(finding.run().seed())), 1)),
                finding.check(), () -> Deadline.NONE)) {
            return runs.show().run();
        }
    }

    /** Explains the two failures that look as if they should not count. */
    private void sayWhyItCounts(Finding finding, String test) {
        var thrown = finding.failureOf(test);
        if (thrown instanceof EscapeError refused && finding.subject().isOrdinary()) {
            setup.trial().say(
                    "seed %d calls %s on its way to a failure. Other runs pass without that call, so the test fails"
                            .formatted(finding.run().seed(), refused.call()));
        }
        if (!setup.triage().baseline().entriesFor(finding.nameOf(test)).isEmpty()) {
            setup.triage().missingEntries(finding, test).stream()
                    .filter(entry -> !FailureIdentity.matches(entry.symptom(), thrown))
                    .forEach(entry -> setup.trial()
                            .say("a suppressed exception is not in the baseline: " + entry.symptom()));
        }
    }

    private Throwable races(Finding finding, Trial trial) {
        finding.run().races().forEach(context.record()::add);
        return trial.reportWriter().ofRaces(FailurePipeline.notReplayed(trial, finding.run()),
                context.record().races(), context.record().effectOfRaces());
    }

    private Throwable notReplayed(Finding finding, String test) {
        var error = Failure.notReplayed(
                fileOf(finding).map("the plan [%s]"::formatted).orElse("seed " + finding.run().seed()),
                Failure.headline(finding.run().of(test)));
        error.addSuppressed(finding.failureOf(test));
        return error;
    }

    private static TestRecord.Explanation unclassified(Throwable report) {
        return new TestRecord.Explanation(report, Diagnosis.Category.UNKNOWN.alone());
    }

    private Optional<Path> fileOf(Finding finding) {
        return switch (finding.origin()) {
            case Finding.Seed _ -> Optional.empty();
            case Finding.Case(String plan) -> Optional.of(setup.cases().of(plan));
            case Finding.Saved saved -> Optional.of(Path.of(saved.file()));
        };
    }

    /** Returns the trial that repeats a finding. The reproduce command of a variant names the file, whose search finds that variant again. */
    private Trial trialOf(Finding finding) {
        var base = setup.trial().withFileSuffix(suffixes.getOrDefault(finding, ""));
        var trial = finding.origin() instanceof Finding.Seed && finding.subject().equals(base.subject()) ? base
                : setup.planner().of(finding.subject())
                        .trial(fileOf(finding).map(base.settings()::replaying).orElse(base.settings()), base.around());
        return switch (finding.origin()) {
            case Finding.Seed(RunPlan plan) when base.settings().mode().isReplay() -> trial.with(plan);
            case Finding.Seed(RunPlan plan) ->
                trial.with(trial.plan().dated(trial.plan().dates().but(Map.of(plan.seed(), plan.date()))));
            case Finding.Case _ -> trial.withShrinking();
            case Finding.Saved saved -> trial.with(saved.variant());
        };
    }

    /** Returns the plan of a test's failure, with the smallest input if it is a property's. */
    private String planOf(Finding finding, String test) {
        return reportOn(finding, test).map(Failure::first).filter(Explanations::hasSample)
                .map(run -> PlanText
                        .of(InputShrinker.withInputOf(run, trialOf(finding)).plan().options(run.seed()).plan(), run))
                .orElseGet(() -> finding.planFor(test));
    }

    /** Returns a test's failure for the JSON report, in an entry for this subject. */
    SeedReport describe(Finding finding, String test, Subject listed) {
        var trial = trialOf(finding);
        var report = reportOn(finding, test);
        var shared = reportedOn(finding, test).flatMap(ReportedFailure::shared);
        var data = report.map(failure -> shared.map(other -> trial.reportWriter().data(failure, other))
                .orElseGet(() -> trial.reportWriter().data(failure)))
                .orElseGet(
                        () -> trial.reportWriter().brief(FailurePipeline.notReplayed(trial, finding.run().of(test))));
        boolean needsPlan = !isOfSweep(finding) || !finding.subject().equals(listed) || !listed.before().isEmpty()
                || trial.settings().mode() instanceof Mode.PlanReplay
                || report.map(Failure::first).filter(Explanations::hasSample).isPresent()
                || (report.isPresent()
                        && trial.plan().each().plan().settings().get(PlanSettings.Option.MEMORY).isPresent());
        var ids = setup.triage().identity().entries(finding.nameOf(test), test, finding.failureOf(test)).stream()
                .flatMap(entry -> entry.id().stream()).toList();
        return data.foundBy(finding.check(), ids, needsPlan ? Optional.of(planOf(finding, test)) : Optional.empty());
    }

    private Optional<Failure> reportOn(Finding finding, String test) {
        return reportedOn(finding, test).map(ReportedFailure::failure);
    }

    private Optional<ReportedFailure> reportedOn(Finding finding, String test) {
        return Optional.ofNullable(reports.getOrDefault(finding, Map.of()).get(test));
    }

    private static boolean hasSample(RunResult run) {
        return run.recording().input().filter(input -> !input.sample().isEmpty()).isPresent();
    }
}
