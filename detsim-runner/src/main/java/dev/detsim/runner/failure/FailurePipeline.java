package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Analysis;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.report.SharedReport;
import dev.detsim.runner.summary.CommonCause;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.RunFiles;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Evidence;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes a failing run through its stages: {@link FoundFailure}, {@link ReplayedFailure}, {@link ShrunkFailure} and {@link ReportedFailure}. */
public final class FailurePipeline {
    private final Trial trial;
    private final Budget budget;
    private final RunFiles files;
    private final Grouping grouping;

    /** Creates a pipeline whose runs count against {@code budget}. */
    public FailurePipeline(Trial trial, Budget budget, RunFiles files, Grouping grouping) {
        this.trial = trial;
        this.budget = budget;
        this.files = files;
        this.grouping = grouping;
    }

    /**
     * Returns a report on each of these tests of a run. The subject itself has the ID {@link Again#WHOLE}.
     *
     * @param others   further failing seeds, which the report on the subject mentions
     * @param evidence what other runs have shown about each test
     */
    public Map<String, ReportedFailure> process(RunResult run, List<String> tests, List<RunResult> others,
            Map<String, Evidence> evidence) {
        saveOutput(run);
        var reports = new LinkedHashMap<String, ReportedFailure>();
        var exceptions = new HashSet<CommonCause>();
        // One test with each constant exception is analyzed first, because its result usually serves the others.
        var first = tests.stream()
                .filter(test -> grouping.constantException(test, run).map(exceptions::add).orElse(true)).toList();
        for (var batch : List.of(first, tests.stream().filter(test -> !first.contains(test)).toList())) {
            batch.stream().filter(_ -> !budget.realTime().isOver()).forEach(test -> grouping.knownException(test, run)
                    .ifPresent(known -> reports.put(test, unanalyzed(run.of(test), known))));
            var unknown = batch.stream().filter(test -> !reports.containsKey(test)).toList();
            if (!unknown.isEmpty()) {
                var shrunk = shrunk(FoundFailure.of(run, unknown, evidence));
                unknown.forEach(test -> reports.put(test, report(test, shrunk, others)));
            }
        }
        return reports;
    }

    private ReportedFailure report(String test, ShrunkFailure shrunk, List<RunResult> others) {
        var run = shrunk.found().run();
        var failure = test.equals(Again.WHOLE) ? failure(trial, run, shrunk.evidence(), others)
                : failure(trial, run.of(test), shrunk.evidence().of(test), List.of());
        var cause = grouping.causeOf(test, failure, shrunk.races().apply(test));
        // Only a test's own report says that its replay has diverged.
        var earlier = cause.filter(_ -> failure.isDeterministic()).flatMap(known -> grouping.earlier(test, known));
        if (earlier.isPresent()) {
            return sharing(failure, earlier.get().report());
        }
        var writer = trial.reportWriter();
        var error = writer.error(failure, test);
        var about = Optional.ofNullable(run.tests().get(test)).map(RunResult.Verdict::about);
        cause.ifPresent(own -> grouping.add(test,
                new SharedReport(own, trial.subject().nameOf(test, about), writer.savedReport(failure, test)),
                failure.diagnosis().orElseGet(Diagnosis.Category.UNKNOWN::alone)));
        return new ReportedFailure(failure, error, cause, Optional.empty());
    }

    private ReportedFailure unanalyzed(RunResult run, ReportedCauses.Entry known) {
        var analysis = new Analysis(Analysis.Shrinking.NOT_REPLAYED, Map.of(), Map.of(Again.WHOLE, known.diagnosis()));
        var evidence = Again.never("it has the same cause as " + known.report().test()).taking(Map.of(), analysis);
        return sharing(failure(trial, run, evidence, List.of()), known.report());
    }

    private ReportedFailure sharing(Failure failure, SharedReport shared) {
        return new ReportedFailure(failure, trial.reportWriter().referring(failure, shared),
                Optional.of(shared.cause()), Optional.of(shared));
    }

    private ShrunkFailure shrunk(FoundFailure found) {
        var own = InputShrinker.withInputOf(found.run(), trial);
        try (var replayed = new Replayer(own.with(budget), budget, files).replay(found)) {
            return new Shrinker(own, budget, files).shrink(replayed, grouping);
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
