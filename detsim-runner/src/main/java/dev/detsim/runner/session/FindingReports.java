package dev.detsim.runner.session;

import dev.detsim.ErrorHandlingError;
import dev.detsim.EscapeError;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.explain.Explainer;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.Grouping;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.Evidence;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.finding.FailurePart;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.output.FailureReport;
import dev.detsim.runner.output.KeptPlan;
import dev.detsim.runner.output.ReportedFailure;
import dev.detsim.runner.output.Reports;
import dev.detsim.runner.output.SeedReport;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.RunFiles;
import dev.detsim.runner.search.exhaustive.FindingList;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.LostSeed;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the findings of a subject that get a report, and attaches the reports to its record. Whatever happens here, the findings still fail their tests. */
final class FindingReports {
    /** Maximum number of reports on tests that already have one. */
    private static final int MOST_FURTHER = 20;

    private final Setup setup;
    private final RunContext context;
    private final Resources resources;
    private final IdentityHashMap<Occurrence, Map<String, ReportedFailure>> reports = new IdentityHashMap<>();
    /** The suffixes that keep the files of several reported plans with the same seed apart. */
    private final IdentityHashMap<Occurrence, String> suffixes = new IdentityHashMap<>();

    private final Set<Occurrence> considered = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Map<String, Set<FailureKey>> seen = new HashMap<>();
    private int further;

    FindingReports(Setup setup, RunContext context, Resources resources) {
        this.setup = setup;
        this.context = context;
        this.resources = resources;
    }

    /** Reports the first failure of each test, and the first seed of each further failure. A later call takes only the runs that are new. */
    void write() {
        var realTime = context.time().limits().overrun().get();
        var findings = context.record().findings().failingRuns();
        for (var finding : findings.stream().filter(considered::add).toList()) {
            var first = finding.failures().keySet().stream().filter(test -> !seen.containsKey(test)).toList();
            var distinct = finding.failures().keySet().stream()
                    .filter(test -> seen.computeIfAbsent(test, _ -> new HashSet<>()).add(keyOf(finding, test)))
                    .toList();
            var rank = context.record().findings().rankOf(finding);
            if (rank.isPresent() && first.isEmpty()) {
                if (reportsFurther(finding, rank.getAsInt())) {
                    write(request(finding, List.copyOf(finding.failures().keySet()), false, findings), first, realTime);
                }
                continue;
            }
            boolean hasFurther =
                    distinct.size() > first.size() && reportsEachFailure(finding) && further++ < MOST_FURTHER;
            if (hasFurther || !first.isEmpty()) {
                write(request(finding, hasFurther ? distinct : first, !first.isEmpty(), findings), first, realTime);
            }
        }
    }

    /** The list of findings has the plans of those that get no report. */
    private boolean reportsFurther(Occurrence finding, int rank) {
        return !LostSeed.is(finding.run()) && (rank < FindingList.MOST_SHOWN
                || (rank <= MOST_FURTHER && setup.trial().settings().overrides().wantsSeveralFailures()));
    }

    /** A search lists its further failures with their plans. A plain class continues after a failure without being asked to. */
    private boolean reportsEachFailure(Occurrence finding) {
        if (finding.failures().values().stream().anyMatch(ErrorHandlingError.class::isInstance)) {
            return true;
        }
        return finding.isOfSweep() && !LostSeed.is(finding.run())
                && (finding.run().tests().isEmpty() || setup.trial().settings().overrides().wantsSeveralFailures());
    }

    private Explainer.Request request(Occurrence finding, List<String> tests, boolean isFirst, List<Occurrence> all) {
        long namesakes = suffixes.keySet().stream().filter(other -> other.run().seed() == finding.run().seed()).count();
        suffixes.put(finding, namesakes == 0 ? "" : "-" + (namesakes + 1));
        var trial = trialOf(finding);
        var others = all.stream().filter(other -> other.isOfSweep() && other.run().seed() != finding.run().seed())
                .map(Occurrence::run).toList();
        return new Explainer.Request(finding, trial, tests, Optional.of(others).filter(_ -> isFirst),
                reports.isEmpty() ? RunFiles.of(trial) : RunFiles.of(trial).onlyOutput(),
                !isFirst && finding.check().has(Check.Trait.LIMITS_EACH_RUN) && context.time().isBudgeted()
                        && context.time().deadline().isOver());
    }

    private void write(Explainer.Request request, List<String> first, Deadline realTime) {
        var finding = request.finding();
        if (finding.run().failure().orElse(null) instanceof DataRaceError) {
            publish(finding, TestRecord.WHOLE, guarded(request, TestRecord.WHOLE, () -> unclassified(races(request))),
                    first);
            return;
        }
        var written = new HashMap<String, ReportedFailure>();
        reports.put(finding, written);
        var grouping = new Grouping(request.trial(), resources.causes(), Set.copyOf(first),
                first.stream().filter(this::alwaysFails).collect(Collectors.toSet()));
        var writer = new Reports(request.trial(), request.finding(), grouping);
        try (var explainer = new Explainer(request, context, grouping, resources.explain(), realTime)) {
            for (String test : request.tests()) {
                publish(finding, test, guarded(request, test, () -> {
                    var report = explainer.explain(test).map(writer::write);
                    report.ifPresent(own -> written.put(test, own));
                    sayWhyItCounts(finding, test);
                    return report.map(FindingReports::report).orElseGet(() -> unclassified(notReplayed(finding, test)));
                }), first);
            }
        }
    }

    private static TestRecord.Report guarded(Explainer.Request request, String test,
            Supplier<TestRecord.Report> report) {
        try {
            return report.get();
        } catch (RuntimeException | LinkageError | AssertionError | VirtualMachineError e) {
            var trial = request.trial();
            return unclassified(
                    FailureReport.of(trial).unexplained(Failure.of(trial, request.finding().run().of(test), List.of()),
                            e));
        }
    }

    private void publish(Occurrence finding, String test, TestRecord.Report report, List<String> first) {
        if (first.contains(test)) {
            context.record().explain(test, report);
            return;
        }
        var rank = context.record().findings().rankOf(finding);
        String name = rank.isPresent() ? "finding " + (rank.getAsInt() + 1) : "another failure";
        var file = Optional.ofNullable(reports.getOrDefault(finding, Map.of()).get(test))
                .filter(_ -> rank.orElse(0) >= FindingList.MOST_SHOWN)
                .flatMap(own -> FailureReport.of(trialOf(finding)).savedReport(own.explanation()));
        String text = name + file.map(path -> " has its report in " + path).orElseGet(() -> ":\n" + report.error());
        setup.trial().say(text);
        GradleWorker.show("detsim: " + text);
    }

    private static TestRecord.Report report(ReportedFailure report) {
        return new TestRecord.Report(report.error(),
                report.explanation().diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone),
                report.cause().map(cause -> new SummaryRow.Group(cause, report.shared().isEmpty())));
    }

    private static TestRecord.Report unclassified(Throwable report) {
        return new TestRecord.Report(report, Diagnosis.Category.UNKNOWN.alone());
    }

    /** Returns whether a test has run with several seeds, and has had the same failure in all of them. */
    private boolean alwaysFails(String test) {
        var failures = context.record().findings().failingRuns().stream()
                .filter(finding -> finding.isOfSweep() && finding.failures().containsKey(test))
                .map(finding -> keyOf(finding, test)).toList();
        return failures.size() > 1 && Set.copyOf(failures).size() == 1
                && context.record().evidence().getOrDefault(test, Evidence.NONE).passingSeed().isEmpty();
    }

    private FailureKey keyOf(Occurrence finding, String test) {
        return setup.triage().identity().key(finding.failureOf(test), finding.symptomsOf(test));
    }

    /** Explains the two failures that look as if they should not count. */
    private void sayWhyItCounts(Occurrence finding, String test) {
        var thrown = finding.failureOf(test);
        if (thrown instanceof EscapeError refused && finding.subject().isOrdinary()) {
            setup.trial().say(
                    ("seed %d calls %s on its way to a failure, as far as detsim can tell. Other runs pass without that call, so"
                            + " the test fails. If the call is no sign of a bug, wrap it in Detsim.escape")
                            .formatted(finding.run().seed(), refused.call()));
        }
        if (!setup.triage().baseline().entriesFor(finding.nameOf(test)).isEmpty()) {
            finding.missing().stream().filter(FailurePart::isSuppressed).map(FailurePart::entry)
                    .filter(entry -> entry.isFor(finding.nameOf(test)))
                    .filter(entry -> !FailureIdentity.matches(entry.symptom(), thrown))
                    .forEach(entry -> setup.trial()
                            .say("a suppressed exception is not in the baseline: " + entry.symptom()));
        }
    }

    private Throwable races(Explainer.Request request) {
        var finding = request.finding();
        var trial = request.trial();
        var explanation = Explanation.withoutRuns(Failure.of(trial, finding.run(), List.of()), TestRecord.WHOLE,
                "a data race needs no replay");
        return FailureReport.of(trial).ofRaces(
                KeptPlan.offer(trial, finding, explanation, finding.planFor(TestRecord.WHOLE)),
                context.record().findings().races(), context.record().effectOfRaces());
    }

    private Throwable notReplayed(Occurrence finding, String test) {
        var error = Failure.notReplayed(
                setup.fileOf(finding).map("the plan [%s]"::formatted).orElse("seed " + finding.run().seed()),
                Failure.headline(finding.run().of(test)));
        error.addSuppressed(finding.failureOf(test));
        return error;
    }

    private Trial trialOf(Occurrence finding) {
        return setup.trialOf(finding, suffixes.getOrDefault(finding, ""));
    }

    /** Returns a test's failure for the JSON report, in an entry for this subject. */
    SeedReport describe(Occurrence finding, String test, Subject listed) {
        var trial = trialOf(finding);
        var writer = FailureReport.of(trial);
        var report = Optional.ofNullable(reports.getOrDefault(finding, Map.of()).get(test));
        var data = report.map(own -> own.shared().map(other -> writer.data(own.explanation(), other))
                .orElseGet(() -> writer.data(own.explanation())))
                .orElseGet(() -> writer.brief(Failure.of(trial, finding.run().of(test), List.of())));
        boolean needsPlan = !finding.isOfSweep() || !finding.subject().equals(listed) || !listed.before().isEmpty()
                || trial.settings().mode() instanceof Mode.PlanReplay
                || report.flatMap(own -> own.explanation().first().recording().input())
                        .filter(input -> !input.sample().isEmpty()).isPresent()
                || (report.isPresent()
                        && trial.plan().each().plan().settings().get(PlanSettings.Option.MEMORY).isPresent());
        var ids = setup.triage().identity()
                .parts(finding.nameOf(test), test, finding.failureOf(test), finding.symptomsOf(test)).stream()
                .flatMap(part -> Stream.concat(Stream.of(part.id()), part.broaderIds().stream().map(EntryId::parse)))
                .map(EntryId::failure).distinct().toList();
        return data.foundBy(finding.check(), ids, !needsPlan ? Optional.empty()
                : Optional.of(report.map(ReportedFailure::plan).orElseGet(() -> finding.planFor(test))));
    }
}
