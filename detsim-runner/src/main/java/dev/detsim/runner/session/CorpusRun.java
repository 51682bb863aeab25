package dev.detsim.runner.session;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.SeedRunner;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.PlanFile;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Runs the plans that a team keeps for a test, before its seeds.
 */
record CorpusRun(Corpus corpus, Planner planner, Trial test) {
    private static final int MANY_DAYS = 90;

    /** A plan and the run in which it has failed. */
    private record Failed(Path plan, RunResult run) {
    }

    /** Runs all plans, and reports the first that fails; empty if none does. */
    Optional<Verdicts> firstFailure(Resources resources, Predicate<Tally> enough) {
        for (var failed : failing(resources.jvms())) {
            var text =
                    """
                            the corpus plan [%s] failed, but not when it was replayed: %s. The failure is real. The difference is a \
                            bug in detsim, unless your code leaves the simulation. Run with -Ddetsim.check=all to find the source of nondeterminism."""
                            .formatted(failed.plan(), Failure.inBrief(test.subject(), failed.run()));
            var verdicts = new SweepRun(trial(failed.plan()), resources, enough)
                    .confirm(new AssertionFailedError(text, failed.run().failure().orElse(null))).verdicts();
            if (verdicts.hasFailed()) {
                return Optional.of(verdicts);
            }
        }
        return Optional.empty();
    }

    private Trial trial(Path plan) {
        try {
            return planner.trial(test.settings().replaying(plan), test.around());
        } catch (IllegalArgumentException unread) {
            throw new IllegalArgumentException("detsim.corpus: [%s]: %s".formatted(plan, unread.getMessage()), unread);
        }
    }

    /** Runs all plans, in forked JVMs if the seeds use them or if a plan needs one, and returns those that fail. */
    private List<Failed> failing(SeedProcesses jvms) {
        var today = LocalDate.ofInstant(planner.now(), ZoneOffset.UTC);
        var plans = corpus.plans(test.subject());
        var failing = new ArrayList<Failed>();
        var remarks = new ArrayList<String>();
        for (var plan : plans) {
            var outcome = run(trial(plan), jvms);
            if (outcome.hasFailed()) {
                failing.add(new Failed(plan, outcome.run));
            }
            var untested = outcome.whyUntested();
            untested.ifPresent(why -> remarks
                    .add("detsim: warning: the plan %s no longer tests anything: %s".formatted(plan, why)));
            corpus.note(plan, !outcome.hasFailed() && untested.isEmpty(), today)
                    .filter(since -> since.plusDays(MANY_DAYS).isBefore(today)).ifPresent(since -> remarks.add(
                            "detsim: warning: the plan %s has passed since %s; delete it if you no longer need it"
                                    .formatted(plan, since)));
        }
        if (!plans.isEmpty()) {
            test.print("detsim: %s: ran %s from the corpus, %s failed".formatted(test.subject().spoken(),
                    Figures.count(plans.size(), "plan"), Figures.count(failing.size())));
            remarks.forEach(test::print);
        }
        corpus.ofOtherSelections(test.subject())
                .forEach(plan -> test.print(("detsim: warning: %s: skipped the plan %s, because it"
                        + " was saved for a different selection of this class's tests. Select the tests that its line [test] names, or"
                        + " set detsim.perMethod as it was when the plan was saved")
                        .formatted(test.subject().spoken(), plan)));
        return failing;
    }

    private static Outcome run(Trial trial, SeedProcesses jvms) {
        var others = trial.forks(jvms);
        try {
            return runWith(trial, others.<SeedRunner>map(fork -> fork).orElse(trial.around().runner()));
        } finally {
            others.ifPresent(fork -> fork.close());
        }
    }

    private static Outcome runWith(Trial trial, SeedRunner runner) {
        var options = trial.plan().options(trial.plan().seeds().at(0)).shown(Printing.NOTHING);
        try (var file = new PlanFile()) {
            var run = runner.run(options.planWrittenTo(file.name()), trial.body());
            var ran = PlanFile.read(file.name());
            return new Outcome(run,
                    ran.isBlank() ? Optional.empty() : firstMissing(options.plan(), PlanText.parse(ran)));
        }
    }

    /** Returns the first listed fault or operation that did not happen. The schedule is ignored, because any fix changes it. */
    private static Optional<String> firstMissing(RunPlan given, RunPlan ran) {
        return Stream.concat(missing(given.faults(), ran.faults()).map(PlanText::line).map("[%s]"::formatted),
                missing(given.operations(), ran.operations()).map("[operation %s]"::formatted)).findFirst();
    }

    private static <T> Stream<T> missing(Optional<List<T>> listed, Optional<List<T>> done) {
        return listed.stream().flatMap(List::stream).filter(item -> !done.orElse(List.of()).contains(item));
    }

    /** The run of a plan, and the first part of the plan that did not happen in it. */
    private record Outcome(RunResult run, Optional<String> missing) {
        /** Uses the rule of a sweep, in which a thread that cannot be stopped is a failure too. */
        boolean hasFailed() {
            return run.tainted() || (Tally.hasFailed(run) && missedPlace().isEmpty());
        }

        /** Returns why the run shows nothing about the plan's failure; empty if it passed or failed. */
        Optional<String> whyUntested() {
            return hasFailed() ? Optional.empty()
                    : missedPlace().or(this::assumption).or(() -> missing.map("the run ended without "::concat));
        }

        private Optional<String> missedPlace() {
            return run.failure().filter(thrown -> FailureKind.of(thrown) == FailureKind.MISSED_PLACE)
                    .map(RemoteThrowable::messageOf);
        }

        /** In a class with several tests, the aborted one may be the test that the plan was saved for. */
        private Optional<String> assumption() {
            return Stream.concat(run.failure().stream(),
                    run.tests().values().stream().flatMap(verdict -> verdict.failure().stream()))
                    .filter(TestAbortedException.class::isInstance).findFirst()
                    .map(aborted -> "an assumption failed: " + aborted.getMessage());
        }
    }
}
