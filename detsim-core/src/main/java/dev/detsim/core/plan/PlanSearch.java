package dev.detsim.core.plan;

import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.core.plan.PlanResult.Kind;
import dev.detsim.core.plan.SavedPlan.Origin;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.RecordingPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs a saved plan. If a plan that once failed passes, this class runs its {@link Variants} until one has the stated failure. A variant
 * with another failure fails the plan too. The search
 * is bounded by counts, so it gives the same result on every machine. An instance is used once.
 */
public final class PlanSearch {
    /** Maximum number of variants. Every build runs them for each fixed bug, so they cost about as much as a default sweep. */
    private static final int NEAR_VARIANTS = 100;
    /** The same for a plan that is not {@linkplain Variants#isNear near} its failure, which then depends more on chance. */
    private static final int FAR_VARIANTS = 400;
    /** The average number of steps that the variants may take. Longer runs get fewer variants, down to {@link #LEAST_VARIANTS}. */
    private static final long STEPS_PER_VARIANT = 10_000;
    private static final int LEAST_VARIANTS = 20;
    /** A run that rarely switches threads has few steps, so this many scheduling points count as one more step. */
    private static final int POINTS_PER_STEP = 20;
    private static final long PROGRESS_STEPS = 500_000;

    private final SavedPlan saved;
    private final RunOptions options;
    private final Function<RunOptions, RunResult> runner;
    private final Consumer<String> progress;
    /** The first variant that has failed, but not with the stated failure. */
    private Optional<PlanResult> otherFailure = Optional.empty();
    private BooleanSupplier isOver = () -> false;
    private Optional<String> missing = Optional.empty();
    private int tried;

    /**
     * Creates a search.
     *
     * @param options  the options of the first run, with the saved plan; the variants print nothing and write no files
     * @param progress receives a phrase now and then during a long search
     */
    public PlanSearch(SavedPlan saved, RunOptions options, Function<RunOptions, RunResult> runner,
            Consumer<String> progress) {
        this.saved = saved;
        this.options = options;
        this.runner = runner;
        this.progress = progress;
    }

    /** Makes the search end early once a condition holds, and returns it. The plan then does not count as passing. */
    public PlanSearch until(BooleanSupplier condition) {
        isOver = condition;
        return this;
    }

    /** Returns the shortcut for a plan that a user has edited and named: the user wants the verdict of that very run. */
    public static Optional<PlanResult> asEdited(SavedPlan saved, RunResult first) {
        return saved.origin() != Origin.EDITED ? Optional.empty()
                : Optional
                        .of(new PlanResult(Kind.INCONCLUSIVE,
                                ": it was edited and does not fail as written, so no variant was tried."
                                        + " To try variants, delete the plan's comment [# trace hash]",
                                saved.plan(), first));
    }

    /** Runs the plan. If it needs a search, {@code shortcut} gets the plan's run first, and can give the result instead. */
    public PlanResult run(Function<RunResult, Optional<PlanResult>> shortcut) {
        RunResult first = runAsWritten();
        if (hasFailed(first)) {
            return result(Kind.FAILS, saved.plan().failure().filter(_ -> !hasStatedFailure(first))
                    .map(" as written, but not with its stated failure [%s]"::formatted).orElse(" as written"), first);
        }
        if (needsSearch(first)) {
            return shortcut.apply(first).orElseGet(() -> search(first));
        }
        return missedPlace(first).or(() -> failedAssumption(first)).or(this::missingLine)
                .map(why -> inconclusive(why, first))
                .orElseGet(() -> result(Kind.PASSES, "; it states no failure, so it has no variants", first));
    }

    /** An old plan that states no failure and gives its saved run is the plan of a passing run. */
    private boolean needsSearch(RunResult first) {
        return saved.plan().failure().isPresent()
                || (saved.mayHaveFailed() && saved.hash().stream().noneMatch(hash -> hash == first.hash()));
    }

    private RunResult runAsWritten() {
        try {
            Path scratch = Files.createTempFile("detsim", ".plan");
            try {
                String file = options.planFile().orElse(scratch.toString());
                RunResult run = runner.apply(options.planWrittenTo(file));
                missing = Optional.of(Files.readString(Path.of(file))).filter(ran -> !ran.isBlank())
                        .flatMap(ran -> PlanFit.firstMisfit(requiredLines(), PlanText.parseWithFirstTurns(ran)));
                return run;
            } finally {
                Files.delete(scratch);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot record the run of a plan: check [java.io.tmpdir]", e);
        }
    }

    /** Returns the lines that must happen. Any fix changes the schedule, and the variants of a plan move its delays. */
    private RunPlan requiredLines() {
        ThreadPlan threads = saved.plan().threads();
        return saved.plan()
                .scheduled(ThreadPlan.DRAWN.delayed(threads.holdUps().filter(_ -> !saved.mayHaveFailed())));
    }

    private PlanResult search(RunResult first) {
        RunResult survey = runner.apply(quiet(saved.plan())
                .recorded(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withPositions()));
        if (hasFailed(survey)) {
            return result(Kind.FAILS, " as written, but only in its second run", survey);
        }
        if (!survey.isSameAs(first)) {
            return inconclusive("a second run of it differed from the first, so its variants would show nothing."
                    + " Look for state that outlives a run", first);
        }
        Variants variants = new Variants(saved, survey.recording());
        long points = survey.recording().sites().visits().stream().mapToLong(visits -> visits.count()).sum();
        int most = variants.isNear() ? NEAR_VARIANTS : FAR_VARIANTS;
        long limit = Math.max(most * STEPS_PER_VARIANT, LEAST_VARIANTS * (first.steps() + points / POINTS_PER_STEP));
        PlanResult passing = result(Kind.PASSES, "", first);
        for (long steps = 0; tried < most && steps < limit;) {
            if (isOver.getAsBoolean()) {
                return otherFailure.orElse(inconclusive("the search was stopped after " + tried + " variants", first));
            }
            RunPlan variant = variants.next();
            RunResult run = runner.apply(quiet(variant));
            tried++;
            if (hasStatedFailure(run)) {
                return found(variant, run);
            }
            if (hasFailed(run)) {
                otherFailure = otherFailure.or(() -> Optional.of(found(variant, run)));
                if (isHarmful(run)) {
                    break;
                }
            }
            if (run.passed() && !passing.run().passed()) {
                passing = new PlanResult(Kind.PASSES, "", variant, run);
            }
            steps = count(steps, run.steps() + points / POINTS_PER_STEP);
        }
        return otherFailure.isPresent() ? otherFailure.get() : notFound(first, variants, passing);
    }

    private long count(long before, long steps) {
        if ((before + steps) / PROGRESS_STEPS > before / PROGRESS_STEPS) {
            progress.accept("searching for its failure, " + tried + " variants so far");
        }
        return before + steps;
    }

    private RunOptions quiet(RunPlan plan) {
        return RunOptions.of(plan).watched(options.watchdog()).shown(Printing.NOTHING);
    }

    /** Any failure counts for a plan that states none. */
    private boolean hasStatedFailure(RunResult run) {
        return StatedFailure.failuresOf(run)
                .anyMatch(thrown -> saved.plan().failure().map(stated -> stated.matches(thrown)).orElse(true));
    }

    /** Returns whether more such runs would leave threads behind, wait for the watchdog, or end their JVMs. */
    private static boolean isHarmful(RunResult run) {
        return run.tainted() || (!run.passed() && run.steps() == 0) || StatedFailure.failuresOf(run)
                .anyMatch(thrown -> StatedFailure.typeOf(thrown).equals(StuckError.class.getName()));
    }

    private static boolean hasFailed(RunResult run) {
        return run.tainted() || StatedFailure.failuresOf(run).findAny().isPresent();
    }

    private PlanResult found(RunPlan variant, RunResult run) {
        return new PlanResult(Kind.FAILS, saved.plan().failure().filter(_ -> !hasStatedFailure(run))
                .map(stated -> " in variant %d, but not with its stated failure [%s]".formatted(tried, stated))
                .orElse(" again in variant " + tried + ", although it no longer fails as written" + anyFailureCounts()),
                variant, run);
    }

    /** {@code passing} is the first run that passed, because the saved plan itself may have missed the place of a delay. */
    private PlanResult notFound(RunResult first, Variants variants, PlanResult passing) {
        String none = "none of " + tried + " variants has its failure";
        Optional<String> why = missedPlace(passing.run()).or(() -> failedAssumption(first))
                .or(variants::whyUnanchored).or(() -> otherFaults(first));
        if (why.isPresent()) {
            return inconclusive(why.get() + "; " + none + anyFailureCounts(), first);
        }
        String all = " all " + tried + " variants";
        return missingLine().map(line -> result(Kind.PASSES_BY_ANOTHER_PATH, all + ", but " + line
                + ", so it does not verify a fix. Keep it, because it can fail again if the bug returns"
                + anyFailureCounts(), first))
                .orElseGet(() -> new PlanResult(Kind.PASSES, all + anyFailureCounts(), passing.plan(), passing.run()));
    }

    /** Another release may choose other faults from the same seed. */
    private Optional<String> otherFaults(RunResult run) {
        return Optional.of("an earlier release chose its faults from the seed, and it does not list them")
                .filter(_ -> saved.origin() == Origin.UNCHECKED && saved.plan().faults().isEmpty()
                        && run.counters().keySet().stream().anyMatch(name -> name.startsWith(CounterNames.INJECTED)));
    }

    private String anyFailureCounts() {
        return saved.plan().failure().isPresent() ? ""
                : ". An earlier release saved it without stating a failure, so any failure counts";
    }

    /** In a class with several tests, the aborted one may be the test that the plan was saved for. */
    private static Optional<String> failedAssumption(RunResult run) {
        return StatedFailure.allOf(run).filter(StatedFailure::isAssumption).findFirst()
                .map(aborted -> "an assumption failed: " + StatedFailure.textOf(aborted));
    }

    private Optional<String> missingLine() {
        return missing.map("the run ended without [%s]"::formatted);
    }

    private static Optional<String> missedPlace(RunResult run) {
        return run.failure().filter(StatedFailure::isMissedPlace).map(StatedFailure::textOf);
    }

    private PlanResult inconclusive(String why, RunResult first) {
        return result(Kind.INCONCLUSIVE, ": " + why, first);
    }

    private PlanResult result(Kind kind, String detail, RunResult first) {
        return new PlanResult(kind, detail, saved.plan(), first);
    }
}
