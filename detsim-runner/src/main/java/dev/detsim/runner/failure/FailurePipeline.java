package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Evidence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes a failing run through its stages: {@link FoundFailure}, {@link ReplayedFailure}, {@link ShrunkFailure} and {@link ReportedFailure}. */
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
     * Returns a report on each of these tests of a run. The subject itself has the ID {@link Again#WHOLE}.
     *
     * @param others   further failing seeds, which the report on the subject mentions
     * @param evidence what other runs have shown about each test
     */
    public Map<String, ReportedFailure> process(RunResult run, List<String> tests, List<RunResult> others,
            Map<String, Evidence> evidence) {
        var shrunk = shrunk(FoundFailure.of(run, tests, evidence)).evidence();
        var writer = trial.reportWriter();
        var reports = new LinkedHashMap<String, ReportedFailure>();
        for (String test : tests) {
            var failure = test.equals(Again.WHOLE) ? failure(trial, run, shrunk, others)
                    : failure(trial, run.of(test), shrunk.of(test), List.of());
            reports.put(test, new ReportedFailure(failure, writer.error(failure, test)));
        }
        return reports;
    }

    private ShrunkFailure shrunk(FoundFailure found) {
        saveOutput(found.run());
        var own = InputShrinker.withInputOf(found.run(), trial);
        try (var replayed = new Replayer(own.with(budget), budget, files).replay(found)) {
            return new Shrinker(own, budget, files).shrink(replayed);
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

    private static Failure failure(Trial trial, RunResult run, Again evidence, List<RunResult> others) {
        var date = trial.plan().options(run.seed()).plan().date();
        return new Failure(trial.subject(), run, evidence, others,
                Optional.of(date).filter(_ -> run.recording().dated() || LostSeed.is(run)));
    }
}
