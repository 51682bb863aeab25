package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.SweepPlan;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.opentest4j.AssertionFailedError;

/** Runs one plan file through a {@link PlanSearch}, for the corpus and for {@code detsim.plan}. */
final class PlanRun {
    private final Trial trial;
    private final Path file;
    private final RunOptions options;
    private final SavedPlan saved;

    /** Creates the run of a trial that replays this file. */
    PlanRun(Trial trial, Path file) {
        this.trial = trial;
        this.file = file;
        this.options = trial.plan().options(trial.plan().seeds().at(0)).shown(Printing.NOTHING);
        this.saved = SavedPlan.of(options.plan(), PlanFile.given(file));
    }

    SavedPlan saved() {
        return saved;
    }

    /** Runs the plan for {@code detsim.plan}. Only the run that shows the result prints output and writes files. */
    Verdicts replay(Resources resources, Predicate<Tally> enough) {
        if (!saved.mayHaveFailed()) {
            return new SweepRun(trial, resources, enough).run().verdicts();
        }
        var result = search(resources.jvms(), _ -> Optional.empty());
        trial.print(result.line(file));
        return report(result, resources, enough);
    }

    /** Runs the plan and its variants, in a forked JVM if the seeds use one or if the plan needs one. */
    PlanResult search(SeedProcesses jvms, Function<RunResult, Optional<PlanResult>> shortcut) {
        var forks = trial.forks(jvms);
        try {
            var runner = forks.<SeedRunner>map(fork -> fork).orElse(trial.around().runner());
            return new PlanSearch(saved, options, each -> runner.run(each, trial.body()), this::showProgress)
                    .run(shortcut);
        } finally {
            forks.ifPresent(fork -> fork.close());
        }
    }

    private void showProgress(String phrase) {
        if (trial.settings().output().progress().isPositive()) {
            trial.print("detsim: the plan %s: %s".formatted(file, phrase));
        }
    }

    /** Runs the plan that shows a result like any seed. The reproduce command names the file, whose search finds the same variant again. */
    Verdicts report(PlanResult result, Resources resources, Predicate<Tally> enough) {
        var own = trial.plan();
        var shown = new SweepPlan(own.seeds(), own.each().planned(result.plan()), own.dates(), own.parallel(),
                own.failures());
        var sweep = new SweepRun(trial.with(shown), resources, enough);
        return (result.kind() == PlanResult.Kind.FAILS ? sweep.confirm(notReplayed(result.run())) : sweep.run())
                .verdicts();
    }

    private AssertionFailedError notReplayed(RunResult failed) {
        var text =
                """
                        the plan [%s] failed, but not when it was replayed: %s. The failure is real. The difference is a bug in \
                        detsim, unless your code leaves the simulation. Run with -Ddetsim.check=all to find the source of \
                        nondeterminism."""
                        .formatted(file, Failure.inBrief(trial.subject(), failed));
        return new AssertionFailedError(text, failed.failure().orElse(null));
    }
}
