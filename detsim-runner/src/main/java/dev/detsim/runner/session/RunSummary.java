package dev.detsim.runner.session;

import dev.detsim.core.plan.EditedText;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.baseline.Baseline;
import dev.detsim.runner.baseline.BaselineEntry;
import dev.detsim.runner.corpus.TestNames;
import dev.detsim.runner.executor.Triage;
import dev.detsim.runner.identity.HandlingFailures;
import dev.detsim.runner.phase.SeedPhase;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.report.NoticeText;
import dev.detsim.runner.report.Plain;
import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.summary.CommonCause;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.summary.SummaryRow.Section;
import dev.detsim.runner.sweep.StopReason;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.TestRecord;
import dev.detsim.runner.verdict.TestResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
    /** Maximum number of failures of one test for which baseline entries are computed. */
    private static final int MOST_FINDINGS = 1000;
    /** Maximum number of messages that are shown for one entry of the baseline and one check. */
    private static final int MOST_MESSAGES = 5;

    /** The factor by which an extrapolated time is raised, because the runs of a check differ. */
    private static final double MARGIN = 2;

    private final Optional<Path> baselineFile;
    private final Consumer<String> console;
    private final Set<String> simulated = new HashSet<>();
    private final Map<String, SummaryRow> rows = new LinkedHashMap<>();
    /** The failures that each entry of the baseline has excused. */
    private final Map<String, Set<String>> excused = new HashMap<>();

    RunSummary(Optional<Path> baselineFile, Consumer<String> console) {
        this.baselineFile = baselineFile;
        this.console = console;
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
    void checkNames(Baseline baseline, ClassLoader loader) {
        var names = new TestNames(loader);
        baseline.entries().stream().map(BaselineEntry::method).distinct().forEach(test -> put(names.missing(test)
                .map(why -> new SummaryRow(Section.MISSING, EditedText.excerpt(test), 0,
                        "warning: it is in %s, but %s".formatted(baselineFile.orElseThrow(), EditedText.excerpt(why))))
                .orElseGet(() -> new SummaryRow(Section.PRESENT, test, 0, ""))));
    }

    /** Adds a result. Tests that were skipped in every seed do not count as simulated. */
    void add(TestResult result, List<SubjectRun> runs) {
        for (var verdict : result.listed()) {
            if (verdict.isTest() && !(verdict.outcome() instanceof TestOutcome.Aborted)) {
                simulated.add(idOf(verdict.source(), verdict.id()));
            }
            verdict.findings().forEach(finding -> addHandling(finding.failureOf(verdict.id()), verdict.name()));
            if (verdict.outcome().isFailed() && (verdict.findings().isEmpty() || !verdict.findings().stream().allMatch(
                    finding -> HandlingFailures.oracleOf(finding.failureOf(verdict.id())).isPresent()))) {
                var row = SummaryRow.failed(verdict.name(),
                        share(verdict.failingRuns(verdict.check()), verdict.source(), verdict.check()),
                        verdict.diagnosis()).in(verdict.group());
                rows.putIfAbsent(row.section() + idOf(verdict.source(), verdict.id()), row);
            }
            verdict.incomplete().forEach(check -> addIncomplete(verdict.source(), check));
        }
        for (var run : runs) {
            run.swept().filter(_ -> run.time().isBudgeted()).ifPresent(sweep -> addSeeds(run, sweep));
            run.record().races().forEach(race -> put(new SummaryRow(Section.RACE, race.memory(), 0,
                    "%s and %s, in %s".formatted(race.first().place(), race.second().place(),
                            nameOf(run.record().subject())))));
            run.notices().stream().filter(_ -> !run.record().isShard())
                    .forEach(notice -> rows.putIfAbsent(Section.NOTICE + notice.bug().form(),
                            new SummaryRow(Section.NOTICE, notice.bug().names().getFirst(), 0,
                                    NoticeText.brief(notice) + ", in " + nameOf(run.record().subject()))));
            addBudgetFactors(run);
            if (baselineFile.isPresent() && !run.record().isShard()) {
                addKnown(run.record());
                addEntries(run.record(), run.setup().triage());
            }
        }
    }

    /** Each bug in error handling has a row, because one test can show several. */
    private void addHandling(Throwable thrown, String test) {
        HandlingFailures.oracleOf(thrown).ifPresent(oracle -> {
            var place = HandlingFailures.placeOf(thrown);
            int rank = List.of(HandlingOracle.values()).indexOf(oracle);
            rows.putIfAbsent(Section.FAILED + oracle.word() + place,
                    SummaryRow
                            .failed(test, Location.brief(place),
                                    new Diagnosis(Diagnosis.Category.FAULT, rank, oracle.headline()))
                            .in(Optional.of(new SummaryRow.Group(
                                    new CommonCause(oracle.word() + place, Location.brief(place)), true))));
        });
    }

    private void addSeeds(SubjectRun run, SeedPhase.Swept sweep) {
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
        var name = check.check() == Check.TEST_ORDER
                || (check.check() == Check.ERROR_HANDLING && record.subject().isOrdinary()) ? "all plain tests"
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

    private void addKnown(TestRecord record) {
        for (var check : Check.values()) {
            var runs = new LinkedHashMap<String, Long>();
            var outdated = new HashSet<String>();
            record.known(check).forEach((known, count) -> {
                runs.merge(known.entry(), count, Long::sum);
                known.replacements().forEach(entry -> {
                    outdated.add(known.entry());
                    rows.putIfAbsent(Section.REPLACEMENT + entry.substring(entry.lastIndexOf(' ')),
                            new SummaryRow(Section.REPLACEMENT, entry, 0, ""));
                });
                if (!known.test().equals(TestRecord.WHOLE) || !record.subject().isOrdinary()) {
                    simulated.add(idOf(record, known.test()));
                }
                var failures = excused.computeIfAbsent(known.entry(), _ -> new HashSet<>());
                int before = failures.size();
                known.failures().forEach(failure -> failures.add(idOf(record, known.test()) + failure));
                if (before < 2 && failures.size() >= 2 && known.isBroad()) {
                    console.accept(
                            ("detsim: warning: the entry [%s] of %s covers several failures, so it can hide a new bug. Remove it, and add"
                                    + " the entries that detsim then prints")
                                    .formatted(known.entry(), baselineFile.orElseThrow()));
                }
            });
            runs.forEach((entry, count) -> put(new SummaryRow(Section.KNOWN, entry, 0,
                    share(Math.min(count, record.runs(check)), record, check)
                            + (outdated.contains(entry) ? "; outdated" : ""))));
            addMessages(record, check);
        }
    }

    /** An entry excuses its assertion with any value, so only the reader can tell whether another value is another bug. */
    private void addMessages(TestRecord record, Check check) {
        var byEntry = new LinkedHashMap<String, Map<String, Long>>();
        record.known(check).forEach((known, count) -> known.messages().forEach(message -> byEntry
                .computeIfAbsent(known.entry(), _ -> new LinkedHashMap<>()).merge(message, count, Long::sum)));
        byEntry.forEach((entry, counts) -> {
            var texts = new ArrayList<>(counts.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed()).limit(MOST_MESSAGES)
                    .map(each -> share(Math.min(each.getValue(), record.runs(check)), record, check) + "  "
                            + Plain.text(each.getKey()))
                    .toList());
            if (counts.size() > MOST_MESSAGES) {
                texts.add("and " + Figures.count(counts.size() - MOST_MESSAGES, "other message"));
            }
            for (int index = 0; index < texts.size(); index++) {
                String rank = entry + " " + check + index;
                rows.putIfAbsent(Section.KNOWN_MESSAGE + rank, new SummaryRow(Section.KNOWN_MESSAGE, rank,
                        entry.replaceFirst("\\s+::\\s.*", ""), 0, texts.get(index)));
            }
        });
    }

    /** Lists the entries that the baseline lacks, and those that a sweep could have matched. */
    private void addEntries(TestRecord record, Triage triage) {
        var counts = new HashMap<String, Integer>();
        record.findings().forEach(finding -> finding.failures().keySet().forEach(test -> {
            if (counts.merge(test, 1, Integer::sum) <= MOST_FINDINGS) {
                triage.missingEntries(finding, test).forEach(entry -> rows
                        .putIfAbsent(Section.NEW_ENTRY + entry.test() + entry.id(),
                                new SummaryRow(Section.NEW_ENTRY, entry.toString(), 0, "")));
            }
        }));
        record.evidence().forEach((test, evidence) -> {
            if (evidence.isSwept() && record.runs(Check.SEEDS) > 1) {
                triage.baseline().entriesFor(record.subject().nameOf(test, evidence.about()))
                        .forEach(entry -> put(
                                new SummaryRow(Section.STALE, entry.toString(), 0, share(0, record, Check.SEEDS))));
            }
        });
    }

    private static String share(long some, TestRecord record, Check check) {
        return check == Check.SEEDS || check == Check.TEST_ORDER ? SummaryRow.share(some, record.runs(check))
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
                rows.values().stream().filter(
                        row -> row.section() != Section.STALE || !rows.containsKey(Section.KNOWN + row.subject())))
                .toList());
    }
}
