package dev.detsim.runner.session;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.executor.LastWords;
import dev.detsim.runner.executor.RunContext;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.launch.GradleWorker;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.phase.Phase;
import dev.detsim.runner.phase.SeedPhase;
import dev.detsim.runner.report.FailureGroup;
import dev.detsim.runner.report.NoticeText;
import dev.detsim.runner.report.Plain;
import dev.detsim.runner.report.VisibleProperties;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.StopReason;
import dev.detsim.runner.sweep.TimeShare;
import dev.detsim.runner.trial.PlannedRun;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import dev.detsim.runner.verdict.Finding;
import dev.detsim.runner.verdict.Notice;
import dev.detsim.runner.verdict.Refusal;
import dev.detsim.runner.verdict.TestRecord;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the phases of one subject in order, and then writes the reports on what they have found. */
final class SubjectRun {
    private final Setup setup;
    private final List<Phase> phases;
    private final TestRecord record;
    private final LiveLog log;
    private final RunContext context;
    private final FindingReports reports;
    private final Map<String, String> commands = new ConcurrentHashMap<>();
    private final Instant began = Instant.now();

    SubjectRun(Setup setup, List<Phase> phases, TestRecord record, Resources resources, BooleanSupplier isCanceled,
            TimeShare time) {
        this.setup = setup;
        this.phases = phases;
        this.record = record;
        log = new LiveLog(setup, phases, () -> resources.results().saveInterim(this));
        log.skip(time.first());
        context = new RunContext(record, setup.triage(), resources.jvms(), log, isCanceled,
                ConcurrentHashMap.newKeySet(), time);
        reports = new FindingReports(setup, context, resources);
    }

    void run() {
        var trial = setup.trial();
        var deadlines = new PhaseDeadlines(time(), trial.searches());
        trial.settings().output().fingerprint().flatMap(earlier -> trial.fingerprint().differenceFrom(earlier))
                .ifPresent(difference -> trial.print("detsim: " + difference));
        Worlds.prefixOutput(trial.settings().output().nodes() == Settings.NodeOutput.PREFIXED);
        for (var phase : phases) {
            if (phase.isRequested()) {
                record.request(phase.check());
            } else {
                record.requestByDefault(phase.check());
            }
        }
        for (int index = 0; index < phases.size(); index++) {
            var phase = phases.get(index);
            var skipped = whySkipped(phase, record.checks().subList(0, index));
            record.add(skipped.isPresent() ? new Coverage(phase.check(), StopReason.NOT_RUN, 0, skipped)
                    : run(phase, deadlines.of(phase, phases.subList(index + 1, phases.size()))));
        }
        if (!record.isShard()) {
            printNotices();
            reports.write();
            PlannedRun.sign(trial);
        }
        phases.forEach(phase -> phase.conclude(record));
        if (trial.settings().mode() instanceof Mode.SingleSeed && record.failures() == 0
                && trial.settings().output().fingerprint().isEmpty()) {
            VisibleProperties.of(trial.around().system(), trial.subject().isOrdinary()).hint().ifPresent(trial::say);
        }
    }

    /** Returns the likely bugs that have failed no run. An exit that is the cause of a finding has failed one. */
    List<Notice> notices() {
        var causes =
                record.findings().stream().flatMap(finding -> finding.run().recording().symptoms().causes().stream())
                        .map(Symptom::form).collect(Collectors.toSet());
        return record.notices(symptomRules()).stream().filter(notice -> !causes.contains(notice.bug().form()))
                .filter(notice -> record.refusal().isEmpty() || notice.first().check() == Check.ERROR_HANDLING)
                .toList();
    }

    /** Returns the command that repeats the first run with a likely bug. It can write a plan, so all tests of a class share the result. */
    String commandFor(Notice notice) {
        return commands.computeIfAbsent(notice.bug().form(), _ -> {
            var trial = setup.trialOf(notice.first(), "");
            return trial.reportWriter().command(trial.failure(notice.first().run(), List.of()));
        });
    }

    private SymptomRules symptomRules() {
        return setup.planner().symptoms(setup.trial().settings());
    }

    /** A flaky-test search has many sweeps of one test, and lists its notices only in the closing table. */
    private void printNotices() {
        if (!notices().isEmpty() && !setup.trial().isFlakySearch()) {
            String text = NoticeText.of(record.subject().spoken(), notices(), symptomRules(), log::commandFor);
            setup.trial().print(text);
            GradleWorker.show(text);
        }
    }

    private Coverage run(Phase phase, Supplier<Deadline> deadline) {
        try (var _ = LastWords.of(this::printFailuresSoFar);
                var runs = new Runs(context, setup.trial(), phase.check(), deadline)) {
            var coverage = phase.run(runs);
            if (coverage.isIncomplete() && phase.check() != Check.SEEDS && phase.check() != Check.ERROR_HANDLING
                    && !runs.hasFailed()) {
                setup.trial().warn(coverage.text());
            }
            return coverage;
        } finally {
            log.flush();
        }
    }

    /** Counts the failures of a check that the user has stopped. Their commands have been printed. */
    private void printFailuresSoFar() {
        var failed = record.findings().stream().filter(Finding::isOfSweep).map(Finding::run).toList();
        if (!failed.isEmpty()) {
            setup.trial()
                    .say(FailureGroup.of(record.subject(), failed).stream()
                            .map(group -> "\n  " + Plain.text(group.line()))
                            .collect(Collectors.joining("", "the failures until the JVM was shut down:", "")));
        }
    }

    private Optional<String> whySkipped(Phase phase, List<Coverage> earlier) {
        if (earlier.stream().anyMatch(check -> check.status() == StopReason.CANCELED)) {
            return Optional.of("the test run was canceled");
        } else if (record.failures() > 0 && !phase.runsAfterFailure(record)) {
            return Optional.of("an earlier check has failed");
        } else if (record.refusal().isPresent()) {
            return record.refusal().map(Refusal::reason);
        }
        boolean isUntested = earlier.stream().anyMatch(check -> check.check() == Check.SEEDS) && swept()
                .map(sweep -> sweep.result().testedNothing() && record.known(Check.SEEDS).isEmpty()
                        && phase.check() != Check.CONDITIONS)
                .orElse(true);
        return isUntested ? Optional.of("no seed has completed the test") : Optional.empty();
    }

    Optional<SeedPhase.Swept> swept() {
        return phases.stream().filter(SeedPhase.class::isInstance).findFirst()
                .flatMap(seeds -> ((SeedPhase) seeds).swept());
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
