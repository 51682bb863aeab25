package dev.detsim.runner.run;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Limit;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.core.world.diagnostics.HeapWatch;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.Evidence;
import dev.detsim.runner.finding.FailureKey;
import dev.detsim.runner.finding.Need;
import dev.detsim.runner.finding.Refusal;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.PlainJvm.Setup;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.LimitExperiment.Outcome;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LostSeed;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Makes the runs that give the {@link Triage} of one check its evidence. None of them is recorded, and one that a budget cuts off is no
 * evidence. The tests of a class share their runs, so most failures that are bugs cost one or two runs for each failing seed.
 */
final class ControlRuns implements Controls {
    /** Number of pairs of plain JVMs, with and without collections, that must agree. */
    private static final int PLAIN_ROUNDS = 3;
    private static final String HELD_REFERENT =
            "it needs the garbage collector for a thread, its objects or a class loader, which is not simulated";
    /** The factor by which a computation may outlast the watchdog, and still count as one that ends. */
    private static final int PATIENCE = 6;
    private static final String LONG_COMPUTATION = "it computes for longer than detsim.watchdog allows";

    private final Runs runs;
    private final Trial trial;
    private final RunTarget target;
    private final Check check;
    private final RefusalExperiment refusals;
    private final Map<Long, Set<EntryId>> undisturbed = new ConcurrentHashMap<>();
    private final Map<Failure, Optional<String>> limits = new HashMap<>();
    private final Map<Failure, Optional<String>> upgrades = new HashMap<>();
    private final Set<String> withHeldReferent = new HashSet<>();
    /** The failures of each run by test ID, without the rest of its result. */
    private final Map<Variant, Map<String, Optional<Throwable>>> results = new HashMap<>();

    private record Failure(String test, FailureKey key) {
    }

    private record Variant(long seed, boolean isDisturbed, List<Limit> lifted) {
    }

    ControlRuns(Runs runs, RunTarget target, Check check) {
        this.runs = runs;
        this.trial = runs.trial();
        this.target = target;
        this.check = check;
        refusals = new RefusalExperiment(trial.subject(), this::options, target::run);
    }

    @Override
    public boolean wasFailing(RunOptions options, String test, EscapeError refusal) {
        return refusals.wasFailing(repeating(options), test, refusal,
                runs.record().evidence().getOrDefault(test, Evidence.NONE).passingSeed().isPresent());
    }

    /** Returns whether a test makes the refused call of a seed only in some runs. A shard and its merge step get the same answer. */
    boolean isOccasional(String test, long seed) {
        return refusals.passesNear(test, seed);
    }

    @Override
    public Function<EntryId, List<List<Need>>> causesIn(RunOptions options) {
        return new CauseExperiment(repeating(options),
                own -> runs.context().triage().failuresIn(target.run(own)))::causesOf;
    }

    /** Returns the options that repeat a run in the JVMs of this check, without its output and its cut-off time. */
    private RunOptions repeating(RunOptions run) {
        var seed = options(run.seed());
        var planned = check.has(Check.Trait.DETECTS_RACES) ? seed : seed.planned(run.plan());
        return run.exploration().map(planned::exploring).orElse(planned);
    }

    /**
     * A saved plan can also choose what a power failure loses. No budget cuts this run off, because its failure would then look like a race
     * condition, which a baseline entry may excuse.
     */
    @Override
    public Set<EntryId> undisturbedFailures(long seed) {
        return undisturbed.computeIfAbsent(seed, _ -> {
            var options = UndisturbedRun.of(options(seed));
            var plan = options.plan().with(options.plan().settings().without(PlanSettings.Option.DISKSTATES));
            return runs.context().triage().failuresIn(target.run(options.planned(plan)));
        });
    }

    /** A search fails a test with its own plans, so the cheap first look is at the seed without them. */
    @Override
    public synchronized Optional<String> limitBehind(RunResult run, String test) {
        return failure(run, test).flatMap(thrown -> limits.computeIfAbsent(identify(test, thrown), _ -> {
            var others = companionsOf(test);
            if (isOnlySlow(run, test, others)) {
                return Optional.of(LONG_COMPUTATION);
            }
            LimitExperiment.Runs seeds = (distance, isDisturbed, lifted) -> {
                var tests = resultsOf(new Variant(run.seed() + distance, isDisturbed, lifted));
                return !lifted.isEmpty() && failures(tests).anyMatch(other -> others.test(other.getKey()))
                        ? Outcome.OTHER_FAILURE : outcome(tests, test, thrown);
            };
            var experiment = new LimitExperiment(seeds, Sweep.isStuck(run) || HeapWatch.isCauseOf(thrown));
            boolean isCandidate =
                    check.isSweep() ? experiment.passesWithoutLimits() : experiment.failsUndisturbed();
            return (isCandidate ? experiment.cause() : Optional.<String>empty())
                    .or(() -> Optional.of(HELD_REFERENT)
                            .filter(_ -> awaitsHeldReferent(run, test, thrown, experiment)));
        }));
    }

    /** A loop that polls waits for something, so more time would not end it. The verdict must not depend on how this JVM was tuned. */
    private boolean isOnlySlow(RunResult run, String test, Predicate<String> companions) {
        if (!Sweep.isStuck(run) || run.status() == RunStatus.POLLED_TOO_LONG || runs.isCanceled()
                || trial.subject().whyNotForkable().isPresent()) {
            return false;
        }
        var seed = options(run.seed());
        try (var jvm = runs.jvm(Conditions.FAST)) {
            var longer = jvm.run(trial.subject(), runs.limited(seed.watched(seed.watchdog().multipliedBy(PATIENCE))));
            return longer.tests().containsKey(test) && longer.of(test).passed()
                    && failures(byTest(longer)).map(Map.Entry::getKey).noneMatch(companions);
        } catch (ProcessDied | IllegalStateException | UncheckedIOException noResult) {
            return false;
        }
    }

    /** A world keeps its threads and class loaders even with the collector, so plain JVMs with and without collections have to decide. */
    private boolean awaitsHeldReferent(RunResult run, String test, Throwable thrown, LimitExperiment experiment) {
        if (!withHeldReferent.contains(test) || trial.subject().plainLaunch().isEmpty()
                || !failsUndisturbed(run, test, thrown)
                || failures(byTest(run)).map(Map.Entry::getKey).anyMatch(companionsOf(test))
                || experiment.hasOtherFailureWithoutLimits()) {
            return false;
        }
        var part = Refusals.part(trial.subject(), Set.of(test)).orElse(trial.subject());
        return IntStream.range(0, PLAIN_ROUNDS).allMatch(round -> runPlainly(part, Setup.NO_COLLECTIONS, round)
                .flatMap(plain -> plain.failure(test)).filter(own -> areAlike(own, thrown)).isPresent()
                && runPlainly(part, Setup.UPGRADED, round).filter(plain -> plain.passed(test)).isPresent());
    }

    private boolean failsUndisturbed(RunResult run, String test, Throwable thrown) {
        return outcome(resultsOf(new Variant(run.seed(), false, List.of())), test, thrown) == Outcome.SAME_FAILURE;
    }

    @Override
    public synchronized Optional<String> upgradeBehind(RunResult run, String test) {
        var system = trial.around().system();
        return failure(run, test).flatMap(thrown -> upgrades.computeIfAbsent(identify(test, thrown), _ -> {
            var all = PlainJvm.upgrades(trial.subject(), system);
            if (all.isEmpty() || !failsUndisturbed(run, test, thrown)) {
                return Optional.empty();
            }
            var failed = failures(byTest(run)).toList();
            var part =
                    Refusals.part(trial.subject(), failed.stream().map(Map.Entry::getKey).collect(Collectors.toSet()))
                            .orElse(trial.subject());
            var comparison = UpgradeComparison.of(all, PlainJvm.libraryUpgrades(system),
                    (setup, round) -> runPlainly(part, setup, round).map(plain -> plain.keys(runs.identity()::key)));
            var others = companionsOf(test);
            return comparison.cause(test, runs.identity().key(thrown))
                    .filter(_ -> failed.stream().filter(other -> others.test(other.getKey())).allMatch(
                            other -> comparison.cause(other.getKey(), runs.identity().key(other.getValue()))
                                    .isPresent()));
        }));
    }

    /** Returns the kind of a reason for which a test cannot be simulated. */
    synchronized Refusal.Kind kindOf(String reason) {
        return upgrades.containsValue(Optional.of(reason)) ? Refusal.Kind.UPGRADE
                : reason.equals(HELD_REFERENT) || reason.equals(LONG_COMPUTATION) ? Refusal.Kind.AGENT
                        : limits.containsValue(Optional.of(reason)) ? Refusal.Kind.LIMIT : Refusal.Kind.CALL;
    }

    /** More runs would end their JVMs, or leave more threads behind. */
    private Optional<Throwable> failure(RunResult run, String test) {
        return Optional.ofNullable(run.tests().get(test)).flatMap(RunResult.Verdict::failure)
                .filter(_ -> trial.subject().isOrdinary() && !LostSeed.is(run) && !run.tainted());
    }

    private Failure identify(String test, Throwable thrown) {
        return new Failure(test, runs.identity().key(thrown).withoutMessages());
    }

    /** Returns the tests that would leave the simulation together with this one. Its fallback must not hide their failures. */
    private Predicate<String> companionsOf(String test) {
        var part = Refusals.part(trial.subject(), Set.of(test)).orElse(trial.subject());
        return other -> !other.equals(test) && part.includes(other);
    }

    /** Returns the failures of a run that are neither assumptions nor refusals. */
    private Stream<Map.Entry<String, Throwable>> failures(Map<String, Optional<Throwable>> tests) {
        return tests.entrySet().stream()
                .flatMap(test -> test.getValue().map(thrown -> Map.entry(test.getKey(), thrown)).stream())
                .filter(test -> !(test.getValue() instanceof TestAbortedException)
                        && Refusals.reason(trial.subject(), test.getValue()).isEmpty());
    }

    private Optional<PlainJvm.Results> runPlainly(Subject part, Setup setup, int round) {
        return PlainJvm.results(part, trial.around().system(), setup, round, timeForPlainRun());
    }

    private Duration timeForPlainRun() {
        var deadline = runs.deadline();
        return runs.context().time().isBudgeted() && deadline.isSet()
                ? Collections.max(List.of(deadline.remaining(), Duration.ZERO)).plus(Overruns.OVERRUN)
                : PlainJvm.TIMEOUT;
    }

    private Outcome outcome(Map<String, Optional<Throwable>> tests, String test, Throwable expected) {
        var failure = tests.get(test);
        if (failure == null) {
            return Outcome.NOT_REACHED;
        }
        return failure.map(thrown -> areAlike(thrown, expected) ? Outcome.SAME_FAILURE
                : thrown instanceof TestAbortedException ? Outcome.NOT_REACHED
                        : Outcome.OTHER_FAILURE)
                .orElse(Outcome.PASSED);
    }

    /** A timeout or a full heap can stop a loop at any of its lines. */
    private boolean areAlike(Throwable one, Throwable other) {
        var kind = FailureKind.of(one);
        boolean hasNoFixedLine = kind == FailureKind.TIME_LIMIT || kind == FailureKind.TIMEOUT
                || kind == FailureKind.STUCK;
        return (hasNoFixedLine && kind == FailureKind.of(other))
                || (HeapWatch.isCauseOf(one) && HeapWatch.isCauseOf(other))
                || identify("", one).equals(identify("", other));
    }

    private Map<String, Optional<Throwable>> resultsOf(Variant variant) {
        return results.computeIfAbsent(variant, this::run);
    }

    /** A cut-off fails the test that is running, so it never counts as a pass. */
    private Map<String, Optional<Throwable>> run(Variant variant) {
        if (runs.isCanceled()) {
            return Map.of();
        }
        var seed = options(variant.seed());
        var options = (variant.isDisturbed() ? seed : UndisturbedRun.of(seed)).lifting(variant.lifted());
        var run = target.run(runs.limited(options));
        run.tests().keySet().stream().filter(test -> run.counters().containsKey(CounterNames.HELD_REFERENT + test))
                .forEach(withHeldReferent::add);
        return byTest(run);
    }

    private static Map<String, Optional<Throwable>> byTest(RunResult run) {
        var tests = new LinkedHashMap<String, Optional<Throwable>>();
        run.tests().forEach((test, verdict) -> tests.put(test, verdict.failure()));
        return tests;
    }

    private RunOptions options(long seed) {
        return trial.plan().options(seed).shown(Printing.NOTHING);
    }
}
