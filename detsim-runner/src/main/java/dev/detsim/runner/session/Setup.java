package dev.detsim.runner.session;

import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.BaselineEntry;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.plan.CaseFiles;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Triage;
import dev.detsim.runner.search.Before;
import dev.detsim.runner.search.ShardedSweep;
import dev.detsim.runner.search.shard.SearchFiles;
import dev.detsim.runner.search.shard.Unit;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A subject, ready to run.
 *
 * @param earlier how it failed before the fix that is to be verified; empty in any other build
 */
record Setup(Planner planner, Trial trial, Triage triage, List<Before> earlier, CaseFiles cases) {
    /** A fix is verified under the options that showed the bug, and the baseline cannot excuse that bug. */
    static Setup of(Planner planner, Settings given, Surroundings around, Inputs inputs) {
        var subject = planner.subject();
        var earlier = inputs.earlier().map(report -> report.of((ran, test) -> concerns(subject, ran, test)))
                .orElse(List.of());
        var settings = given;
        var baseline = inputs.baseline();
        for (var before : earlier) {
            settings = settings.inheriting(before.options());
            baseline = baseline.without(before::isExcusedBy);
        }
        var trial = planner.trial(settings, around);
        return new Setup(planner, trial, new Triage(subject, baseline, FailureIdentity.of(subject)), earlier,
                new CaseFiles(trial));
    }

    /** Returns the trial of another subject under the same options. */
    Trial trialOf(Subject other) {
        return planner.of(other).trial(trial.settings(), trial.around());
    }

    /** Returns the files through which shards share a search of some subjects; empty if this job runs all of it. */
    Optional<SearchFiles> searchFiles(List<Subject> subjects) {
        return switch (trial.settings().mode()) {
            case Mode.Shard shard ->
                Optional.of(searchFiles(subjects, shard.sharding(), Optional.of(SearchList.unit(shard, trial))));
            case Mode.Merge merge -> Optional.of(searchFiles(subjects, merge.sharding(), Optional.empty()));
            default -> Optional.empty();
        };
    }

    private SearchFiles searchFiles(List<Subject> subjects, Mode.Sharding sharding, Optional<Unit> own) {
        var first = Collections.min(subjects, Comparator.comparing(Subject::id));
        return new ShardedSweep(trialOf(first), sharding.count(), sharding.directory(), triage.baseline())
                .searchFiles(TestReports.module() + subjects.stream().map(Subject::id).sorted().toList(), own);
    }

    /** Returns the file of a finding's plan; empty for a seed. */
    Optional<Path> fileOf(Occurrence finding) {
        return switch (finding.origin()) {
            case Occurrence.Seed _ -> Optional.empty();
            case Occurrence.Case(String plan) when finding.check().has(Check.Trait.SPANS_CLASSES) ->
                Optional.of(new CaseFiles(trialOf(finding.subject())).named(plan));
            case Occurrence.Case(String plan) -> Optional.of(cases.of(plan));
            case Occurrence.Saved saved -> Optional.of(Path.of(saved.file()));
        };
    }

    /**
     * Returns the trial that repeats a finding. The reproduce command of a variant names the file, whose search finds that variant again.
     *
     * @param suffix is added to the names of its report files
     */
    Trial trialOf(Occurrence finding, String suffix) {
        var base = trial.withFileSuffix(suffix);
        var own = finding.origin() instanceof Occurrence.Seed && finding.subject().equals(base.subject()) ? base
                : planner.of(finding.subject())
                        .trial(fileOf(finding).map(base.settings()::replaying).orElse(base.settings()), base.around());
        return switch (finding.origin()) {
            case Occurrence.Seed(RunPlan plan) when base.settings().mode().isReplay() -> own.with(plan);
            case Occurrence.Seed(RunPlan plan) ->
                own.with(own.plan().dated(own.plan().dates().but(Map.of(plan.seed(), plan.date()))));
            case Occurrence.Case _ -> own.withShrinking();
            case Occurrence.Saved saved -> own.with(saved.variant());
        };
    }

    /** Returns whether a subject shares tests with one that {@code ran} before, unless the failed test is known to be another of its class. */
    private static boolean concerns(Subject subject, String ran, String failed) {
        var method = subject.type().getName() + BaselineEntry.method(failed).replaceFirst(".*\\.", ".");
        return subject.overlapping(ran)
                .filter(then -> then.overlapping(method).isEmpty() || subject.overlapping(method).isPresent())
                .isPresent();
    }
}
