package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.report.ReportFile;
import dev.detsim.runner.report.TestReport;
import dev.detsim.runner.sweep.FailureLog;
import dev.detsim.runner.sweep.Listener;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.trial.Build;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the JSON report, the corpus and the file of steps up to date, for one subject at a time. The report has an unfinished entry from
 * the start of a subject until its verdict, so that a JVM that is killed never leaves a report that looks like success.
 */
final class ResultFiles {
    private static final String UNFINISHED =
            "the sweep has not finished: it is still running, was interrupted, or ran only one shard";
    private static final String SAVED =
            "detsim: saved the plan of this failure to %s. Commit the file, and every sweep replays it first.";

    private final Settings settings;
    private final Optional<ReportFile> report;
    private final Optional<Corpus> corpus;
    private final Consumer<String> console;
    /** The unshrunk plans that the running sweep has added to the corpus, by test; empty if there was nothing to add. */
    private final Map<String, Optional<Path>> interimPlans = new HashMap<>();
    private Optional<Subject> unfinished = Optional.empty();
    /** The entries of the latest sweep. */
    private List<TestReport> latest = List.of();

    ResultFiles(Settings settings, Optional<Corpus> corpus, Consumer<String> console) {
        this.settings = settings;
        this.report = settings.files().report().map(file -> new ReportFile(file.toString(), Build.around().start()));
        this.corpus = corpus;
        this.console = console;
    }

    /** Marks a subject as unfinished. Throws if the report cannot be written. */
    void started(Subject subject) {
        interimPlans.clear();
        if (!unfinished.equals(Optional.of(subject))) {
            report.ifPresent(file -> file.add(List.of(
                    TestReports.withoutSeeds(subject, settings, TestReport.Verdict.ABORTED, UNFINISHED)
                            .asUnfinished())));
            unfinished = Optional.of(subject);
        }
    }

    /** Returns a listener in front of {@code next} that saves each failing seed as it occurs, and then announces it. */
    FailureLog log(Trial trial, Listener next, Consumer<RunResult> announce) {
        var reports = new TestReports(trial, Instant.now(), Map.of());
        var plans = corpusFor(trial);
        return new FailureLog(next, run -> Refusals.of(trial.subject(), run).isEmpty(), announce, soFar -> {
            if (report.isPresent() || plans.isPresent()) {
                attempt(() -> saveInterim(trial, reports.interim(soFar)));
            }
        });
    }

    private void saveInterim(Trial trial, List<TestReport> tests) {
        report.ifPresent(file -> file.add(tests));
        corpusFor(trial).ifPresent(
                plans -> tests.forEach(test -> interimPlans.computeIfAbsent(test.test(), _ -> plans.add(test, trial))));
    }

    /** Replaces what was saved during a sweep by its final results. */
    void finished(Trial trial, Supplier<List<TestReport>> reports) {
        unfinished = Optional.empty();
        var steps = settings.files().steps();
        if (report.isPresent() || steps.isPresent() || corpusFor(trial).isPresent()) {
            var tests = reports.get();
            latest = tests;
            attempt(() -> steps.ifPresent(file -> RunFiles.addSteps(file, trial.subject(), tests)));
            attempt(() -> report.ifPresent(file -> file.add(tests)));
            attempt(() -> corpusFor(trial).ifPresent(plans -> {
                interimPlans.values().forEach(plan -> plan.ifPresent(plans::remove));
                tests.forEach(test -> plans.add(test, trial).map(SAVED::formatted).ifPresent(console));
            }));
        }
    }

    /** Restores the results of the seeds after a search that was {@link #started} after them, and has found nothing. */
    void searched() {
        unfinished = Optional.empty();
        attempt(() -> report.ifPresent(file -> file.add(latest)));
    }

    /** Records that a subject has failed without a verdict of its seeds, for example because of a bad annotation or plan. */
    void failed(Subject subject, Throwable error) {
        unfinished = Optional.empty();
        attempt(() -> report.ifPresent(file -> file
                .add(List.of(
                        TestReports.withoutSeeds(subject, settings, TestReport.Verdict.FAILED, error.toString())))));
    }

    /** A replayed plan already has a file, and a shard leaves its failures to the merge step. */
    private Optional<Corpus> corpusFor(Trial trial) {
        var mode = trial.settings().mode();
        return (mode instanceof Mode.PlanReplay && !trial.isFound()) || mode instanceof Mode.Shard ? Optional.empty()
                : corpus;
    }

    /** A file that cannot be written must not cost the verdict. */
    private void attempt(Runnable write) {
        try {
            write.run();
        } catch (IllegalArgumentException | UncheckedIOException e) {
            console.accept("detsim: " + e.getMessage());
        }
    }
}
