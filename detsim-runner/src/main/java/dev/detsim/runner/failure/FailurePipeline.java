package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes the failures of a sweep through their stages: {@link FoundFailure}, {@link ReplayedFailure}, {@link ShrunkFailure} and {@link ReportedFailure}. */
public final class FailurePipeline {
    private final Trial trial;
    private final Budget budget;
    private final RunFiles files;

    /** Creates a pipeline whose runs count against {@code budget}. */
    public FailurePipeline(Trial trial, Budget budget, RunFiles files) {
        this.trial = trial;
        this.budget = budget;
        this.files = files;
    }

    /**
     * Returns the reports by test name. The report on the subject itself has the name {@link Again#WHOLE}. If the subject has failed in
     * several ways, that report is on the first, and the others are printed and have the names {@link #otherName}.
     */
    public Map<String, ReportedFailure> process(SweepResult sweep) {
        var reports = new LinkedHashMap<String, ReportedFailure>();
        for (var found : FoundFailure.in(sweep)) {
            reports.putAll(report(shrunk(found, files), sweep));
        }
        for (var found : FoundFailure.others(sweep)) {
            var failure = failure(trial, found.run(), shrunk(found, files.onlyOutput()).evidence(), List.of());
            var report = new ReportedFailure(failure, trial.reportWriter().error(failure, Again.WHOLE));
            trial.print("detsim: %s: another failure:%n%s".formatted(trial.subject().spoken(), report.error()));
            reports.put(otherName(found.run()), report);
        }
        return reports;
    }

    /** Returns the name of the report on a seed that is the first to fail in another way. */
    public static String otherName(RunResult run) {
        return "seed " + run.seed();
    }

    private ShrunkFailure shrunk(FoundFailure found, RunFiles targets) {
        saveOutput(found.run());
        var own = InputShrinker.withInputOf(found.run(), trial);
        try (var replayed = new Replayer(own.with(budget), budget, targets).replay(found)) {
            return new Shrinker(own, budget, targets).shrink(replayed);
        }
    }

    /** Describes a failing seed that gets no report of its own, and was therefore not replayed. */
    public static Failure notReplayed(Trial trial, RunResult run) {
        return failure(trial, run, Again.never(""), List.of());
    }

    /** Saves the nodes' output first, because the other stages take a while and may be interrupted. */
    private void saveOutput(RunResult run) {
        var console = trial.around().console();
        var printed = run.recording().printed();
        if (!printed.isEmpty() && !FailureFiles.of(trial.around().replays(), trial.subject(), run.seed(), Again.WHOLE)
                .map(own -> own.saveOutput(printed)).orElse(false)) {
            printed.forEach(piece -> piece.to(console.out(), console.err()));
        }
    }

    private Map<String, ReportedFailure> report(ShrunkFailure shrunk, SweepResult sweep) {
        var found = shrunk.found();
        var failures = new LinkedHashMap<String, Failure>();
        var failing = sweep.failures();
        if (!failing.isEmpty() && failing.getFirst().seed() == found.run().seed()) {
            failures.put(Again.WHOLE,
                    failure(trial, found.run(), shrunk.evidence(), failing.subList(1, failing.size())));
        }
        sweep.tally().tests().forEach((test, run) -> {
            if (found.tests().contains(test)) {
                failures.put(test, failure(trial, run, shrunk.evidence().of(test), List.of()));
            }
        });
        var writer = trial.reportWriter();
        var reports = new LinkedHashMap<String, ReportedFailure>();
        failures.forEach(
                (test, failure) -> reports.put(test, new ReportedFailure(failure, writer.error(failure, test))));
        return reports;
    }

    private static Failure failure(Trial trial, RunResult run, Again evidence, List<RunResult> others) {
        var date = trial.plan().options(run.seed()).plan().date();
        return new Failure(trial.subject(), run, evidence, others,
                Optional.of(date).filter(_ -> run.recording().dated() || LostSeed.is(run)));
    }
}
