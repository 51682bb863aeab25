package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.output.NoticeText;
import dev.detsim.runner.run.FirstSeeds;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.Tally;
import dev.detsim.runner.search.SeedSearch;
import dev.detsim.runner.search.Summary;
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

/** Collects the rows of the closing table during one test run. It is thread-safe. */
public final class RunSummary {

    /** The factor by which an extrapolated time is raised, because the runs of a check differ. */
    private static final double MARGIN = 2;

    private final Optional<BaselineRows> baseline;
    private final Set<String> simulated = new HashSet<>();
    private final Map<String, SummaryRow> rows = new LinkedHashMap<>();

    /** The rows of the classes that have no verdict yet, and those of the search of error handling. */
    private final Map<String, Map<String, SummaryRow>> soFar = new LinkedHashMap<>();
    /** The failed seed that the triage is examining. */
    private Optional<Occurrence> suspect = Optional.empty();
    private final Consumer<Boolean> onChange;

    /** Creates a summary without rows. {@code onChange} is told whether a change has added a finding. */
    RunSummary(Optional<Path> baselineFile, Consumer<String> console, Consumer<Boolean> onChange) {
        this.onChange = onChange;
        baseline = baselineFile.map(file -> new BaselineRows(file, console));
    }

    /** Adds tests that run without simulation. */
    public synchronized void addUnsimulated(String name, long tests, String reason) {
        put(new SummaryRow(Section.UNSIMULATED, name, tests, reason));
    }

    /** Records tests that an upgrade breaks, and that run on the project's own JDK and libraries. */
    public synchronized void addBrokenByUpgrade(String name, long tests, String reason) {
        put(new SummaryRow(Section.UNSIMULATED, SummaryRow.UPGRADE, name, tests, reason));
    }

    /** Notes which tests of the baseline exist in this module. */
    synchronized void checkNames(Baseline entries, ClassLoader loader) {
        baseline.ifPresent(own -> own.checkNames(entries, loader));
    }

    /** Notes the first seeds of a class, for the table of a run that ends early. */
    synchronized void addSurveyed(Subject subject, RunResult run, int seeds) {
        long tests = run.tests().entrySet().stream().filter(test -> !Tally.isAborted(run.of(test.getKey()))
                && subject.qualified(test.getKey(), test.getValue().about()).isPresent()).count();
        putSoFar(subject.type().getName(), new SummaryRow(Section.SIMULATED, "", tests, ""));
        if (Sweep.hasEndedWell(run) && run.recording().evidence().surveyed().stream()
                .anyMatch(survey -> !survey.inputs().isEmpty())) {
            addSeedsSoFar(subject, seeds, Integer.MAX_VALUE);
        }
    }

    /** Notes the number of seeds that a class has had, for that table. */
    synchronized void addSeedsSoFar(Subject subject, long seeds, int planned) {
        var row = new SummaryRow(Section.SOME_SEEDS, SummaryRow.STOPPED, nameOf(subject), seeds,
                seedsOf(seeds, planned) + " so far");
        soFar.computeIfAbsent(subject.type().getName(), _ -> new LinkedHashMap<>()).put(keyOf(row), row);
        onChange.accept(false);
    }

    private static String seedsOf(long ran, int planned) {
        return planned == Integer.MAX_VALUE ? Figures.count(ran, "seed") : SummaryRow.share(ran, planned);
    }

    /** Notes the failed seed that is being examined, for that table. It is saved at once if it {@code isNew} that one of its tests fails. */
    synchronized void setSuspect(Optional<Occurrence> seed, boolean isNew) {
        suspect = seed;
        if (seed.isPresent()) {
            onChange.accept(isNew);
        }
    }

    private Stream<SummaryRow> rowsOfSuspect(Occurrence seed) {
        return unlistedTests(seed).map(test -> SummaryRow.failed(test,
                "seed " + seed.run().seed() + ", still being examined", Diagnosis.Category.UNKNOWN.alone()));
    }

    private Stream<String> unlistedTests(Occurrence run) {
        return run.failures().keySet().stream().map(run::nameOf)
                .filter(test -> soFar.getOrDefault(run.subject().type().getName(), Map.of()).values().stream()
                        .noneMatch(row -> row.section() == Section.FAILED && row.subject().equals(test)));
    }

    /** Notes a failing run, for that table. */
    synchronized void addFailureSoFar(Occurrence run) {
        if (run.check() != Check.ERROR_HANDLING || !run.subject().isOrdinary()) {
            unlistedTests(run).forEach(test -> putSoFar(run.subject().type().getName(),
                    SummaryRow.failed(test, "seed " + run.run().seed(), Diagnosis.Category.UNKNOWN.alone())));
        }
    }

    /** Notes a finding of the search of error handling, for that table. */
    synchronized void addFoundSoFar(Bug.Handling bug, Subject test) {
        putSoFar(test.type().getName(), rowOf(bug, test.qualified()));
    }

    /** Notes the result of a class that waits for that search, for that table. */
    synchronized void addSoFar(TestResult result, List<SubjectRun> runs) {
        var own = new RunSummary(Optional.empty(), _ -> {}, _ -> {});
        own.add(result, runs);
        String type = result.whole().source().subject().type().getName();
        soFar.remove(type);
        own.rows().stream().filter(row -> row.section() != Section.STATISTICS).forEach(row -> putSoFar(type, row));
    }

    private static String keyOf(SummaryRow row) {
        return row.section() + row.subject() + row.group();
    }

    private void putSoFar(String type, SummaryRow row) {
        if (soFar.computeIfAbsent(type, _ -> new LinkedHashMap<>())
                .putIfAbsent(keyOf(row), row) == null) {
            onChange.accept(row.section() == Section.FAILED);
        }
    }

    /** Adds a result. Tests that were skipped in every seed do not count as simulated. */
    synchronized void add(TestResult result, List<SubjectRun> runs) {
        int before = rows.size();
        addVerdicts(result);
        boolean hasFindings = rows.size() > before;
        runs.forEach(this::addRun);
        soFar.remove(result.whole().source().subject().type().getName());
        onChange.accept(hasFindings);
    }

    private void addVerdicts(TestResult result) {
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
    }

    private void addRun(SubjectRun run) {
        run.swept().ifPresent(sweep -> addSeeds(run, sweep));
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

    /** Each bug in error handling has a row, because one test can show several. */
    private void addHandling(Bug.Handling bug, String test) {
        rows.putIfAbsent(Section.FAILED + bug.details().oracle().word() + bug.details().place(), rowOf(bug, test));
    }

    private static SummaryRow rowOf(Bug.Handling bug, String test) {
        var oracle = bug.details().oracle();
        var place = bug.details().place();
        int rank = List.of(HandlingOracle.values()).indexOf(oracle);
        return SummaryRow
                .failed(test, Location.brief(place),
                        new Diagnosis(Diagnosis.Category.FAULT, rank, bug.details().headline()))
                .in(Optional.of(new SummaryRow.Group(
                        new CommonCause(oracle.word() + place, Location.brief(place)), true)));
    }

    private void addSeeds(SubjectRun run, SeedSearch.Swept sweep) {
        long ran = run.record().runs(Check.SEEDS);
        int planned = sweep.trial().plan().seeds().count();
        var stop = sweep.result().earlyStop().orElse(ran == planned ? StopReason.COMPLETE : StopReason.FAILED);
        var subject = run.record().subject();
        if (stop == StopReason.REFUSED) {
            return; // The table lists the refused tests, and the sweep of the others.
        }
        // The classes of a shared world have the same seeds.
        if (sweep.result().tally().reused() > 0 && run.time().first().origin() != FirstSeeds.Origin.BORROWED) {
            rows.put(Section.REUSED + subject.id(),
                    new SummaryRow(Section.REUSED, nameOf(subject), sweep.result().tally().reused(), ""));
        }
        boolean isComplete = stop == StopReason.COMPLETE;
        String text = seedsOf(ran, planned) + "  " + stop
                + (stop == StopReason.OUT_OF_TIME ? run.time().variety().remark() : "");
        if (subject.isOrdinary()) {
            put(new SummaryRow(Section.STATISTICS, nameOf(subject), 0,
                    text + "; " + Summary.statistics(sweep.result(), run.time().first())));
        }
        if (run.time().isBudgeted()) {
            var row = new SummaryRow(isComplete ? Section.ALL_SEEDS : Section.SOME_SEEDS,
                    stop == StopReason.FAILED ? "" : SummaryRow.STOPPED, nameOf(subject), ran, text);
            rows.putIfAbsent(row.section() + (subject.isOrdinary() ? row.subject() : subject.id()), row);
        }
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
    synchronized void addBudgetFactor(Check check, Duration budget, double factor) {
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

    /** Returns the rows of all verdicts. */
    synchronized List<SummaryRow> rows() {
        return Stream.concat(Stream.of(new SummaryRow(Section.SIMULATED, "", simulated.size(), "")),
                Stream.concat(rows.values().stream(), baseline.stream().flatMap(BaselineRows::rows))).toList();
    }

    /** Returns the rows for a run that ends now. */
    synchronized List<SummaryRow> rowsSoFar() {
        return Stream.of(rows().stream(), soFar.values().stream().flatMap(own -> own.values().stream()),
                suspect.stream().flatMap(this::rowsOfSuspect), Stream.of(new SummaryRow(Section.UNFINISHED, "", 0, "")))
                .flatMap(part -> part).toList();
    }
}
