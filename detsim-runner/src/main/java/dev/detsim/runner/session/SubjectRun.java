package dev.detsim.runner.session;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.VisibleProperties;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.FailureReport;
import dev.detsim.runner.output.NoticeText;
import dev.detsim.runner.run.FindingLog;
import dev.detsim.runner.run.LastWords;
import dev.detsim.runner.run.PlannedRun;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.search.FailureGroup;
import dev.detsim.runner.search.LostFailureSearch;
import dev.detsim.runner.search.Search;
import dev.detsim.runner.search.SeedSearch;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the searches of one subject in order, and then writes the reports on what they have found. */
final class SubjectRun {
    private final Setup setup;
    private final List<Search> searches;
    private final TestRecord record;
    private final LiveLog log;
    private final RunContext context;
    private final FindingReports reports;
    private final Map<String, String> commands = new ConcurrentHashMap<>();
    private final Instant began = Instant.now();
    /** What it is doing, for status lines. */
    private volatile String activity = "starting";
    private final Set<String> printedNotices = new HashSet<>();

    SubjectRun(Setup setup, List<Search> searches, TestRecord record, Resources resources, BooleanSupplier isCanceled,
            TimeShare time) {
        this.setup = setup;
        this.searches = searches;
        this.record = record;
        log = new LiveLog(setup, searches, () -> {
            resources.results().saveInterim(this);
            record.findings().failingRuns().forEach(resources.summary()::addFailureSoFar);
        });
        log.skip(time.first());
        context = new RunContext(record, setup.triage(), resources.jvms(), new Log(resources.summary()), isCanceled,
                ConcurrentHashMap.newKeySet(), time);
        reports = new FindingReports(setup, context, resources);
    }

    /** Keeps the status and the table of a stopped build up to date. */
    private final class Log implements FindingLog {
        private final RunSummary summary;
        private final Set<String> suspects = new HashSet<>();

        Log(RunSummary summary) {
            this.summary = summary;
        }

        @Override
        public void add(Occurrence finding) {
            log.add(finding);
        }

        @Override
        public String commandFor(Occurrence run) {
            return log.commandFor(run);
        }

        @Override
        public boolean publish(int upTo) {
            long seeds = record.runs(Check.SEEDS);
            if (seeds > time().first().runs().size() && record.subject().isOrdinary()) {
                summary.addSeedsSoFar(record.subject(), seeds, setup.trial().plan().seeds().count());
            }
            return log.publish(upTo);
        }

        @Override
        public RunOutcome examine(Occurrence failed, Supplier<RunOutcome> triage) {
            String before = activity;
            activity = Plain.line(
                    "examining the failure of seed %d: %s".formatted(failed.run().seed(),
                            Failure.headline(failed.run())));
            summary.setSuspect(Optional.of(failed), suspects.addAll(failed.failures().keySet()));
            try {
                return triage.get();
            } finally {
                summary.setSuspect(Optional.empty(), false);
                activity = before;
            }
        }
    }

    void run() {
        var trial = setup.trial();
        var deadlines = new SearchDeadlines(time(), trial.searches());
        trial.settings().output().fingerprint().flatMap(earlier -> trial.fingerprint().differenceFrom(earlier))
                .ifPresent(difference -> trial.print("detsim: " + difference));
        Worlds.prefixOutput(trial.settings().output().nodes() == Settings.NodeOutput.PREFIXED);
        Worlds.stopTracingAccesses();
        for (var search : searches) {
            if (search.isRequested()) {
                record.request(search.check());
            } else {
                record.requestByDefault(search.check());
            }
        }
        for (int index = 0; index < searches.size(); index++) {
            var search = searches.get(index);
            var skipped = whySkipped(search, record.checks().subList(0, index));
            record.add(skipped.isPresent() ? new Coverage(search.check(), StopReason.NOT_RUN, 0, skipped)
                    : run(search, deadlines.of(search, searches.subList(index + 1, searches.size()))));
        }
        if (trial.settings().mode() instanceof Mode.SingleSeed(long seed)) {
            swept().flatMap(sweep -> LostFailureSearch.after(seed, sweep, record, setup.planner()))
                    .ifPresent(this::runExtra);
        }
        report();
        searches.forEach(search -> search.conclude(record));
        if (trial.settings().mode() instanceof Mode.SingleSeed && record.failures() == 0
                && trial.settings().output().fingerprint().isEmpty()) {
            VisibleProperties.of(trial.around().system(), trial.subject().isOrdinary()).hint().ifPresent(trial::say);
        }
    }

    /** Runs a search that was postponed, whatever the others have shown. */
    void runLate(Search search) {
        runExtra(search);
        report();
    }

    private void runExtra(Search search) {
        record.request(search.check());
        record.add(run(search, () -> Deadline.NONE));
    }

    private void report() {
        if (!record.isShard()) {
            activity = "explaining a failure";
            printNotices();
            reports.write();
            PlannedRun.sign(setup.trial());
        }
    }

    /** Returns what it is doing. Any thread may call this method. */
    String status() {
        return record.subject().spoken() + ": " + activity;
    }

    /** Returns the notices. The symptoms of a test that cannot be simulated mean nothing. */
    List<Finding> notices() {
        return record.findings().notices(symptomRules()).stream()
                .filter(notice -> record.refusal().isEmpty() || notice.bug().kind() != Bug.Kind.SYMPTOM).toList();
    }

    /** Returns the command that repeats the first run with a notice. It can write a plan, so all tests of a class share the result. */
    String commandFor(Finding notice) {
        return commands.computeIfAbsent(notice.bug().identity(), _ -> {
            var trial = setup.trialOf(notice.first(), "");
            return FailureReport.of(trial).command(Failure.of(trial, notice.first().run(), List.of()));
        });
    }

    private SymptomRules symptomRules() {
        return setup.planner().symptoms(setup.trial().settings());
    }

    /** A flaky-test search has many sweeps of one test, and lists its notices only in the closing table. */
    private void printNotices() {
        var news = notices().stream().filter(notice -> printedNotices.add(notice.bug().identity())).toList();
        if (!news.isEmpty() && !setup.trial().isFlakySearch()) {
            String text = NoticeText.of(record.subject().spoken(), news, symptomRules(), log::commandFor);
            setup.trial().print(text);
            GradleWorker.show(text);
        }
    }

    private Coverage run(Search search, Supplier<Deadline> deadline) {
        activity = "running the check [" + search.check() + "]";
        try (var _ = LastWords.of(this::printFailuresSoFar);
                var runs = new Runs(context, setup.trial(), search.check(), deadline)) {
            var coverage = search.run(runs);
            if (coverage.isIncomplete() && search.warnsIfIncomplete()
                    && !runs.hasFailed()
                    && !(record.subject().isOrdinary() && coverage.status() == StopReason.OUT_OF_TIME
                            && !search.isRequested())) {
                setup.trial().warn(coverage.text());
            }
            return coverage;
        } finally {
            log.flush();
        }
    }

    /** Counts the failures of a check that the user has stopped. Their commands have been printed. */
    private void printFailuresSoFar() {
        var failed =
                record.findings().failingRuns().stream().filter(Occurrence::isOfSweep).map(Occurrence::run).toList();
        if (!failed.isEmpty()) {
            setup.trial()
                    .say(FailureGroup.of(record.subject(), failed).stream()
                            .map(group -> "\n  " + Plain.text(group.line()))
                            .collect(Collectors.joining("", "the failures until the JVM was shut down:", "")));
        }
    }

    private Optional<String> whySkipped(Search search, List<Coverage> earlier) {
        if (earlier.stream().anyMatch(check -> check.status() == StopReason.CANCELED)) {
            return Optional.of("the test run was canceled");
        } else if (record.failures() > 0 && !search.runsAfterFailure(record)) {
            return Optional.of("an earlier check has failed");
        } else if (record.refusal().isPresent()) {
            return record.refusal().map(Refusal::reason);
        }
        boolean isUntested = earlier.stream().anyMatch(check -> check.check().isSweep()) && swept()
                .map(sweep -> sweep.result().testedNothing() && record.known(Check.SEEDS).isEmpty()
                        && search.needsCompletedSeed())
                .orElse(true);
        return isUntested ? Optional.of("no seed has completed the test") : Optional.empty();
    }

    Optional<SeedSearch.Swept> swept() {
        return searches.stream().filter(SeedSearch.class::isInstance).findFirst()
                .flatMap(seeds -> ((SeedSearch) seeds).swept());
    }

    Setup setup() {
        return setup;
    }

    TestRecord record() {
        return record;
    }

    FindingReports reports() {
        return reports;
    }

    Instant began() {
        return began;
    }

    boolean isTimed() {
        return time().deadline().isSet();
    }

    TimeShare time() {
        return context.time();
    }
}
