package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.plan.CutOff;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.PassingRuns;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.Divergence;
import dev.detsim.runner.jvm.Outlines;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.RunContext;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sides;
import dev.detsim.runner.sweep.LostSeed;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Makes every run after a finding. It chooses the JVM, and remembers results, so that the tests of a class share their experiments.
 *
 * <p>A run without a result throws a {@link NoResultException}, and leaves a gap in the current {@linkplain Stages stage}.
 */
final class Experiments implements AutoCloseable {
    /** Number of results that are remembered. A search repeats only its latest runs. */
    private static final int REMEMBERED = 256;
    /** Number of deaths after which a stage starts no further JVM. */
    private static final int MOST_DEATHS = 6;
    /** Number of deaths after which an experiment counts as their cause. A JVM can also be killed from outside. */
    private static final int MOST_DEATHS_OF_ONE = 2;

    private final Trial trial;
    private final RunContext context;
    private final Stages stages;
    private final ExperimentJvms jvms;
    /** Whether runs that record nothing use this JVM, whose code the sweep has compiled. */
    private final boolean isWarm;
    private final SequencedMap<Key, Planned> memory = new LinkedHashMap<>();
    private final PassingRuns passing = new PassingRuns();
    private final List<Death> deaths = new ArrayList<>();
    private final Map<PlainJvm.Setup, Optional<PlainJvm.Results>> plainRuns = new EnumMap<>(PlainJvm.Setup.class);

    private record Key(Subject subject, RunOptions options, boolean hasPlan) {
    }

    private record Death(Stage stage, Key key, String text) {
    }

    /** A run, and the text of the plan that lists all of its choices. That text is blank unless it was asked for. */
    record Planned(RunResult run, String plan) {
    }

    Experiments(Trial trial, RunResult failed, RunContext context, Stages stages) {
        this.trial = trial;
        this.context = context;
        this.stages = stages;
        jvms = new ExperimentJvms(trial, stages);
        boolean isForked = trial.needsOtherJvm() || trial.settings().execution().forks().isPresent();
        isWarm = !isForked && failed.tests().isEmpty() && !failed.tainted();
        if (isForked) {
            jvms.takeFrom(() -> jvms
                    .limited(context.jvms().start(trial.subject().type(), trial.withPlanOptions(Conditions.FORK))));
        }
    }

    Stages stages() {
        return stages;
    }

    /** Returns whether another JVM makes only the few runs that are recorded. */
    boolean isWarm() {
        return isWarm;
    }

    /** Returns the symptoms of the experiments in which nothing has failed. */
    PassingRuns passing() {
        return passing;
    }

    /** Makes later experiments run in this JVM. */
    void useThisJvm() {
        jvms.takeFrom(null);
    }

    /** Makes later experiments run in a JVM that has run nothing else. It starts with the first of them. */
    void useFreshJvm(Conditions conditions) {
        jvms.takeFrom(() -> start(conditions));
    }

    private SeedProcess start(Conditions conditions) {
        stages.requireTimeForNewJvm(context.time());
        try {
            return jvms.limited(trial.around().jvms().start(trial.subject().type(), conditions));
        } catch (IllegalStateException | UncheckedIOException e) {
            throw stages.noResult(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a run of a subject. */
    RunResult run(Subject subject, RunOptions options) {
        return remembered(new Key(subject, options, false)).run();
    }

    /** Returns a run with its plan. */
    Planned runWithPlan(Subject subject, RunOptions options) {
        return remembered(new Key(subject, options, true));
    }

    /** Returns a run that its stage can do without; empty if it is not remembered, and the stage's usual time is over. */
    Optional<RunResult> runIfTime(Subject subject, RunOptions options) {
        if (!memory.containsKey(new Key(subject, options, false)) && stages.usedShare() >= 1) {
            var _ = stages.requireTime();
            return Optional.empty();
        }
        return Optional.of(run(subject, options));
    }

    private Planned remembered(Key key) {
        var known = memory.get(key);
        if (known == null) {
            refuseIfDeadly(key);
            try {
                known = withPlan(key.options(), key.hasPlan(), options -> isWarm && options.recording().isEmpty()
                        ? jvms.runHere(key.subject(), options) : jvms.run(key.subject(), options));

            } catch (ProcessDied death) {
                deaths.add(new Death(stages.current(), key, describe("an experiment", death)));
                throw stages.noResult(deaths.getLast().text());
            }
            if (stages.current() != Stage.COMPARISON && StatedFailure.of(known.run()).isEmpty()) {
                passing.add(known.run());
            }
        }
        memory.putLast(key, new Planned(Outlines.thinned(known.run(), 0), known.plan()));
        if (memory.size() > REMEMBERED) {
            memory.pollFirstEntry();
        }
        return known;
    }

    private void refuseIfDeadly(Key key) {
        if (deaths.stream().filter(death -> death.stage() == stages.current()).count() >= MOST_DEATHS
                || deaths.stream().filter(death -> death.key().equals(key)).count() >= MOST_DEATHS_OF_ONE) {
            throw stages.noResult(deaths.getLast().text());
        }
    }

    /**
     * Replays a run in the JVM that was chosen last. If the first run has ended its JVM, a second death is a result. Only real time cuts a
     * replay off, because this JVM would then have to repeat the same work.
     */
    Planned replay(RunResult first, RunOptions options, boolean hasPlan) {
        var limit = new CutOff(Deadline.NONE.remaining(), stages.requireTime().real());
        try {
            return withPlan(options.cutOffAfter(limit), hasPlan, own -> jvms.run(trial.subject(), own));
        } catch (ProcessDied death) {
            if (LostSeed.is(first)) {
                return new Planned(LostSeed.result(options.seed(), "the JVM that ran it " + death.getMessage()), "");
            }
            throw stages.noResult(describe("the replay", death));
        } catch (IllegalStateException refused) {
            throw stages.noResult(String.valueOf(refused.getMessage()));
        }
    }

    /** Replays a run in this JVM, whatever time is left. The sweep has shown that it ends, and the user's files need it. */
    Planned replayHere(RunOptions options, boolean hasPlan) {
        return withPlan(options, hasPlan, own -> jvms.runHereWithoutLimit(trial.subject(), own));
    }

    /** Repeats the finding of a search as a sweep would have run it, whatever time is left. */
    RunResult repeat(Occurrence finding) {
        var _ = stages.timeLeft();
        var one = trial.with(trial.plan().with(Seeds.of(List.of(finding.run().seed())), 1));
        try (var runs = new Runs(context, one, finding.check(), () -> Deadline.NONE)) {
            return runs.show(finding).run();
        }
    }

    /** Returns the first difference between this JVM and fresh ones, by further runs; empty if it is not found in time. */
    Optional<Divergence> searchDivergence(Trial own, long seed) {
        var sides = new Sides(own.with((_, conditions) -> start(conditions)), seed);
        return Sides.search(sides.here(), sides.fresh()).or(sides::searchInCrowds);
    }

    /** Returns the first difference in the outlines of two runs. One run in this JVM adds the stack, if that {@code isSafe}. */
    Optional<Divergence> compareOutlines(Trial own, RunResult first, RunResult replay, boolean isSafe) {
        return Outlines.difference(new Outlines.Run("the first run", first), new Outlines.Run("the second run", replay),
                isSafe ? List.of(new Sides(own, first.seed()).here()) : List.of());
    }

    /** Returns the results of the subject without simulation; empty if that run crashes, or exceeds its own timeout. */
    Optional<PlainJvm.Results> runPlainly(PlainJvm.Setup setup) {
        return plainRuns.computeIfAbsent(setup, _ -> {
            var left = stages.timeLeft();
            var time = Collections.min(List.of(left.cpu(), left.real()));
            long start = System.nanoTime();
            var results = PlainJvm.results(trial.subject(), trial.around().system(), setup, 0, time);
            long nanos = System.nanoTime() - start;
            stages.charge(nanos);
            if (results.isEmpty() && Duration.ofNanos(nanos).compareTo(time) >= 0) {
                throw stages.outOfTime();
            }
            return results;
        });
    }

    @FunctionalInterface
    private interface Run<E extends Exception> {
        RunResult of(RunOptions options) throws E;
    }

    private static <E extends Exception> Planned withPlan(RunOptions options, boolean hasPlan, Run<E> run) throws E {
        if (!hasPlan) {
            return new Planned(run.of(options), "");
        }
        try (var file = new PlanFile()) {
            String name = options.planFile().orElse(file.name());
            return new Planned(run.of(options.planWrittenTo(name)), PlanFile.read(name));
        }
    }

    private static String describe(String what, ProcessDied death) {
        return "the JVM of " + what + " died: it " + String.valueOf(death.getMessage()).lines().findFirst().orElse("");
    }

    @Override
    public void close() {
        jvms.close();
    }
}
