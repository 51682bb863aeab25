package dev.detsim.runner.session;

import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.coverage.Check;
import dev.detsim.runner.coverage.Coverage;
import dev.detsim.runner.coverage.StopReason;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.NoticeText;
import dev.detsim.runner.search.SeedSearch;
import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.summary.CommonCause;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.summary.SummaryRow.Section;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.TestRecord;
import dev.detsim.runner.verdict.TestResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects the rows of the closing table during one test run. */
public final class RunSummary {

    /** The factor by which an extrapolated time is raised, because the runs of a check differ. */
    private static final double MARGIN = 2;

    private final Optional<BaselineRows> baseline;
    private final Set<String> simulated = new HashSet<>();
    private final Map<String, SummaryRow> rows = new LinkedHashMap<>();

    RunSummary(Optional<Path> baselineFile, Consumer<String> console) {
        baseline = baselineFile.map(file -> new BaselineRows(file, console));
    }

    /** Adds tests that run without simulation. */
    public void addUnsimulated(String name, long tests, String reason) {
        put(new SummaryRow(Section.UNSIMULATED, name, tests, reason));
    }

    /** Records tests that an upgrade breaks, and that run on the project's own JDK and libraries. */
    public void addBrokenByUpgrade(String name, long tests, String reason) {
        put(new SummaryRow(Section.UNSIMULATED, SummaryRow.UPGRADE, name, tests, reason));
    }

    /** Notes which tests of the baseline exist in this module. */
    void checkNames(Baseline entries, ClassLoader loader) {
        baseline.ifPresent(own -> own.checkNames(entries, loader));
    }

    /** Adds a result. Tests that were skipped in every seed do not count as simulated. */
    void add(TestResult result, List<SubjectRun> runs) {
        for (var verdict : result.listed()) {
            if (verdict.isTest() && !(verdict.outcome() instanceof TestOutcome.Aborted)) {
                simulated.add(idOf(verdict.source(), verdict.id()));
            }
            var failures =
                    result.records().stream().flatMap(record -> record.findings().failuresOf(verdict.id()).stream())
                            .map(Finding::bug).toList();
            failures.stream().filter(Bug.Handling.class::isInstance)
                    .forEach(bug -> addHandling((Bug.Handling) bug, verdict.name()));
            if (verdict.outcome().isFailed()
                    && (failures.isEmpty() || !failures.stream().allMatch(Bug.Handling.class::isInstance))) {
                var row = SummaryRow.failed(verdict.name(),
                        share(verdict.failingRuns(verdict.check()), verdict.source(), verdict.check()),
                        verdict.diagnosis()).in(verdict.group());
                rows.putIfAbsent(row.section() + idOf(verdict.source(), verdict.id()), row);
            }
            verdict.incomplete().forEach(check -> addIncomplete(verdict.source(), check));
        }
        for (var run : runs) {
            run.swept().filter(_ -> run.time().isBudgeted()).ifPresent(sweep -> addSeeds(run, sweep));
            run.record().findings().races().forEach(race -> put(new SummaryRow(Section.RACE, race.memory(), 0,
                    "%s and %s, in %s".formatted(race.first().place(), race.second().place(),
                            nameOf(run.record().subject())))));
            run.notices().stream().filter(_ -> !run.record().isShard())
                    .forEach(notice -> rows.putIfAbsent(Section.NOTICE + notice.bug().identity(),
                            new SummaryRow(Section.NOTICE, notice.bug().asNotice().orElseThrow().names().getFirst(), 0,
                                    NoticeText.brief(notice) + ", in " + nameOf(run.record().subject()))));
            addBudgetFactors(run);
            baseline.filter(_ -> !run.record().isShard()).ifPresent(own -> {
                own.add(run.record(), run.setup().triage().baseline());
                run.record().known().stream().map(KnownFailure::test)
                        .filter(test -> !test.equals(TestRecord.WHOLE) || !run.record().subject().isOrdinary())
                        .forEach(test -> simulated.add(idOf(run.record(), test)));
            });
        }
    }

    /** Each bug in error handling has a row, because one test can show several. */
    private void addHandling(Bug.Handling bug, String test) {
        var oracle = bug.details().oracle();
        var place = bug.details().place();
        int rank = List.of(HandlingOracle.values()).indexOf(oracle);
        rows.putIfAbsent(Section.FAILED + oracle.word() + place,
                SummaryRow
                        .failed(test, Location.brief(place),
                                new Diagnosis(Diagnosis.Category.FAULT, rank, oracle.headline()))
                        .in(Optional.of(new SummaryRow.Group(
                                new CommonCause(oracle.word() + place, Location.brief(place)), true))));
    }

    private void addSeeds(SubjectRun run, SeedSearch.Swept sweep) {
        long ran = run.record().runs(Check.SEEDS);
        int planned = sweep.trial().plan().seeds().count();
        var stop = sweep.result().earlyStop().orElse(ran == planned ? StopReason.COMPLETE : StopReason.FAILED);
        var subject = run.record().subject();
        if (stop == StopReason.REFUSED) {
            return; // The table lists the refused tests, and the sweep of the others.
        }
        var row = new SummaryRow(ran == planned ? Section.ALL_SEEDS : Section.SOME_SEEDS, nameOf(subject), 0,
                SummaryRow.share(ran, planned) + "  " + stop
                        + (stop == StopReason.OUT_OF_TIME ? "; " + run.time().variety().level() : ""));
        rows.putIfAbsent(row.section() + (subject.isOrdinary() ? row.subject() : subject.id()), row);
    }

    /** One order search serves all classes, and so does one search of error handling. */
    private void addIncomplete(TestRecord record, Coverage check) {
        var name = check.check().has(Check.Trait.SPANS_CLASSES) && record.subject().isOrdinary() ? "all plain tests"
                : nameOf(record.subject());
        var section = check.status() == StopReason.OUT_OF_TIME ? Section.OUT_OF_TIME : Section.INCOMPLETE;
        rows.putIfAbsent(section + name + check.text(),
                new SummaryRow(section, check.check().toString(), name, 0, check.text()));
    }

    /** The name of a selection of several methods would list them all. */
    private static String nameOf(Subject subject) {
        return subject.isOrdinary() && subject.selected().values().stream().mapToInt(List::size).sum() > 1
                ? subject.type().getName() : subject.qualified();
    }

    private void addBudgetFactors(SubjectRun run) {
        var budget = run.setup().trial().settings().execution().budget().filter(_ -> run.time().isBudgeted());
        run.record().checks().stream().filter(check -> check.status() == StopReason.OUT_OF_TIME).forEach(check -> run
                .record()
                .progress(check.check())
                .ifPresent(done -> budget.ifPresent(given -> addBudgetFactor(check.check(), given, MARGIN / done))));
    }

    /** Notes the factor by which the budget has to grow for a check to finish. */
    void addBudgetFactor(Check check, Duration budget, double factor) {
        long seconds = (long) Math.ceil((double) budget.toMillis() * factor / 1000);
        rows.put(Section.ENOUGH_BUDGET + check.toString() + seconds,
                new SummaryRow(Section.ENOUGH_BUDGET, check.toString(), "", seconds, ""));
    }

    /** Returns a text such as {@code 3 of 10 seeds}. */
    static String share(long some, TestRecord record, Check check) {
        return check.has(Check.Trait.ONLY_SEEDS) ? SummaryRow.share(some, record.runs(check))
                : "%s of %s (%s)".formatted(Figures.count(some), Figures.count(record.runs(check), "run"), check);
    }

    private static String idOf(TestRecord record, String test) {
        return test.equals(TestRecord.WHOLE) ? record.subject().id() : test;
    }

    private void put(SummaryRow row) {
        rows.putIfAbsent(row.section() + row.subject(), row);
    }

    /** Returns the table of everything so far. */
    ClosingTable table() {
        return new ClosingTable(Stream.concat(Stream.of(new SummaryRow(Section.SIMULATED, "", simulated.size(), "")),
                Stream.concat(rows.values().stream(), baseline.stream().flatMap(BaselineRows::rows))).toList());
    }
}
