package dev.detsim.runner.session;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Judge;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.output.SeedReport;
import dev.detsim.runner.output.StepsFile;
import dev.detsim.runner.output.TestReport;
import dev.detsim.runner.plan.Corpus;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the JSON report, the corpus and the file of steps up to date. The report has an unfinished entry from the start of a subject until
 * its verdict, so that a JVM that is killed never leaves a report that looks like success.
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
    /** The unshrunk plans that have been added to the corpus before a verdict, by test; empty if there was nothing to add. */
    private final Map<String, Optional<Path>> interimPlans = new HashMap<>();

    /** A replayed plan already has a file, and a shard leaves its failures to the merge step. */
    ResultFiles(Settings settings, Optional<Corpus> corpus, Consumer<String> console) {
        this.settings = settings;
        this.report = settings.files().report().map(file -> new ReportFile(file.toString(), Build.around().start()));
        this.corpus = corpus
                .filter(_ -> !(settings.mode() instanceof Mode.PlanReplay || settings.mode() instanceof Mode.Shard));
        this.console = console;
    }

    /** Marks a subject as unfinished. Throws if the report cannot be written. */
    void started(Subject subject) {
        report.ifPresent(file -> file.add(List.of(new TestReports(settings, List.of())
                .withoutSeeds(subject.qualified(), subject, TestReport.Verdict.ABORTED, UNFINISHED).asUnfinished())));
    }

    /** Saves the failures of a subject that is still running. */
    void saveInterim(SubjectRun run) {
        if (report.isEmpty() && corpus.isEmpty()) {
            return;
        }
        attempt(() -> {
            var reports = new TestReports(settings, List.of(run));
            var failed = Judge.judge(List.of(run.record()), _ -> true).listed().stream()
                    .filter(test -> !test.findings().isEmpty()).toList();
            var entries = failed.stream().map(reports::of).map(TestReport::asUnfinished).toList();
            report.ifPresent(file -> file.add(entries));
            IntStream.range(0, failed.size()).forEach(index -> interimPlans.computeIfAbsent(entries.get(index).test(),
                    _ -> addPlan(failed.get(index), entries.get(index))));
        });
    }

    /** Replaces what was saved so far by the result. The entries of a shard stay unfinished, unless it has an error. */
    void finished(TestResult result, List<SubjectRun> runs) {
        var steps = settings.files().steps();
        if ((report.isEmpty() && steps.isEmpty() && corpus.isEmpty())
                || (result.whole().source().isShard() && !result.hasFailed())) {
            return;
        }
        var reports = new TestReports(settings, runs);
        var verdicts = result.listed();
        var entries = verdicts.stream().map(reports::of).toList();
        var ended = result.records().stream().map(record -> List.of(TestReports.module(), record.subject().qualified()))
                .collect(Collectors.toSet());
        attempt(() -> steps.ifPresent(file -> StepsFile.add(file, result.whole().source().subject(), entries)));
        attempt(() -> report.ifPresent(
                file -> file.add(Stream.concat(entries.stream(), reports.unlisted(result)).toList(), ended)));
        attempt(() -> corpus.ifPresent(plans -> {
            entries.forEach(
                    entry -> interimPlans.getOrDefault(entry.test(), Optional.empty()).ifPresent(plans::remove));
            IntStream.range(0, verdicts.size())
                    .forEach(index -> addPlan(verdicts.get(index), entries.get(index)).map(SAVED::formatted)
                            .ifPresent(console));
        }));
        entries.forEach(entry -> interimPlans.remove(entry.test()));
    }

    /** Adds the plan of a test's first failure, shrunk if that has been done, unless the corpus has found that failure. */
    private Optional<Path> addPlan(TestResult.Verdict verdict, TestReport entry) {
        if (corpus.isEmpty() || entry.firstFailure().isEmpty() || verdict.check().has(Check.Trait.RUNS_SAVED_PLANS)
                || entry.firstFailure().get().step() == 0) {
            return Optional.empty();
        }
        var finding = verdict.findings().getFirst();
        var failure = entry.firstFailure().get();
        return corpus.get().add(finding.subject(), entry.test(), failure.seed(), failure.headline(),
                failure.takes().map(SeedReport.Needs::plan).or(failure::plan)
                        .orElseGet(() -> finding.planFor(verdict.id())));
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
