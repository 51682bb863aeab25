package dev.detsim.junit.engine;

import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.report.ReportFile;
import dev.detsim.runner.report.TestReport;
import dev.detsim.runner.report.TestReport.Verdict;
import dev.detsim.runner.sweep.Subject;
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

    private final Knobs knobs;
    private final Optional<ReportFile> report;
    private final Consumer<String> console;
    /** The unshrunk plans that the running sweep has added to the corpus, by test; empty if there was nothing to add. */
    private final Map<String, Optional<Path>> interimPlans = new HashMap<>();
    private Optional<Subject> unfinished = Optional.empty();

    ResultFiles(Knobs knobs, Optional<Instant> buildStart, Consumer<String> console) {
        this.knobs = knobs;
        this.report = knobs.text(Knob.REPORT).map(file -> new ReportFile(file, buildStart));
        this.console = console;
    }

    /** Marks a subject as unfinished. Throws if the report cannot be written. */
    void started(Subject subject) {
        interimPlans.clear();
        if (!unfinished.equals(Optional.of(subject))) {
            report.ifPresent(file -> file.add(
                    List.of(TestReports.withoutSeeds(subject, knobs, Verdict.ABORTED, UNFINISHED).asUnfinished())));
            unfinished = Optional.of(subject);
        }
    }

    /** Makes a run save its failures as they occur. */
    SimulationRun attach(SimulationRun run, Optional<Corpus> corpus) {
        return report.isEmpty() && corpus.isEmpty() ? run : run.saving(tests -> attempt(() -> {
            report.ifPresent(file -> file.add(tests));
            corpus.ifPresent(plans -> tests
                    .forEach(test -> interimPlans.computeIfAbsent(test.test(), _ -> plans.add(test, run.trial()))));
        }));
    }

    /** Replaces what was saved during a sweep by its final results. */
    void finished(Trial trial, Supplier<List<TestReport>> reports, Optional<Corpus> corpus) {
        unfinished = Optional.empty();
        if (report.isPresent() || knobs.text(Knob.STEPS_TO).isPresent() || corpus.isPresent()) {
            var tests = reports.get();
            attempt(() -> RunFiles.addSteps(knobs, trial.subject().type(), tests));
            attempt(() -> report.ifPresent(file -> file.add(tests)));
            attempt(() -> corpus.ifPresent(plans -> {
                interimPlans.values().forEach(plan -> plan.ifPresent(plans::remove));
                tests.forEach(test -> plans.add(test, trial).map(SAVED::formatted).ifPresent(console));
            }));
        }
    }

    /** Records that a subject has failed without a verdict of its seeds, for example because of a bad annotation or plan. */
    void failed(Subject subject, Throwable error) {
        unfinished = Optional.empty();
        attempt(() -> report.ifPresent(
                file -> file.add(List.of(TestReports.withoutSeeds(subject, knobs, Verdict.FAILED, error.toString())))));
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
