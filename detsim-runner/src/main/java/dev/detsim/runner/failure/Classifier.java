package dev.detsim.runner.failure;

import static java.util.Objects.requireNonNull;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.identity.FailureKey;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.Diagnosis.Category;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.trial.Budget;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.trial.UndisturbedRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the class of a failure. For a plain test, it runs experiments that separate the project's bugs from the limits of the simulation. */
final class Classifier {
    /** The number of further seeds in an experiment whose runs are expected to agree. */
    private static final int FEW_SEEDS = 3;
    /** The number of seeds without delays that get the chance to show another result. */
    private static final int UNDELAYED_SEEDS = 10;

    /** The total real time of runs after which no further seed starts. */
    private static final Duration MOST_TIME = Duration.ofSeconds(20);

    private final Trial trial;
    private final Reductions.Runner runner;
    private final FoundFailure found;
    private final Deadline realTime;
    /** All tests that have failed in the seed share the runs. */
    private final Map<Experiment, RunResult> runs = new HashMap<>();
    private final Map<String, Optional<Diagnosis>> undisturbed = new HashMap<>();
    private long spentNanos;
    private final Deadline deadline = Deadline.after(MOST_TIME, () -> spentNanos);

    /** A variant of the seed that is {@code distance} after the failing one. */
    private record Experiment(Variant variant, long distance) {
    }

    private enum Variant {
        /** No fault, delay or preemption. */
        UNDISTURBED,
        /** No fault or delay. */
        UNDELAYED,
        /** No fault. */
        FAULTLESS
    }

    /** Ends the experiments on a failure. Their results so far could suggest the wrong class. */
    private static final class OutOfTimeException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Classifier(Trial trial, Reductions.Runner runner, FoundFailure found, Deadline realTime) {
        this.realTime = realTime;
        this.trial = trial;
        this.runner = runner;
        this.found = found;
    }

    /** Returns the diagnoses by test, or that of a simulation under {@link Again#WHOLE}. An experiment that breaks does not hide the failure. */
    Map<String, Diagnosis> classify(Map<String, Reduction> minimal) {
        var diagnoses = new LinkedHashMap<String, Diagnosis>();
        Optional.ofNullable(minimal.get(Again.WHOLE)).flatMap(Classifier::ofTrigger)
                .ifPresent(diagnosis -> diagnoses.put(Again.WHOLE, diagnosis));
        for (String test : found.tests()) {
            undisturbed(test)
                    .or(() -> guarded(() -> disturbed(test,
                            Optional.ofNullable(minimal.get(test)).flatMap(Classifier::ofTrigger))))
                    .ifPresent(diagnosis -> diagnoses.put(test, diagnosis));
        }
        return diagnoses;
    }

    /** Returns the failed tests for which shrinking may find a trigger. */
    Set<String> worthShrinking() {
        return found.tests().stream()
                .filter(test -> undisturbed(test).filter(known -> known.category().needsNoTrigger()).isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static Optional<Diagnosis> guarded(Supplier<Optional<Diagnosis>> experiments) {
        try {
            return experiments.get();
        } catch (OutOfTimeException e) {
            return Optional.of(Category.UNKNOWN.with(Budget.LATE));
        } catch (RuntimeException e) {
            return Optional.of(Category.UNKNOWN.with("an experiment failed with " + e));
        }
    }

    private void requireTime() {
        if (realTime.isOver()) {
            throw new OutOfTimeException();
        }
    }

    /** Returns empty unless the test also fails without preemptions, delays and faults. */
    private Optional<Diagnosis> undisturbed(String test) {
        return undisturbed.computeIfAbsent(test, _ -> guarded(() -> trial.subject().orderDependence().isPresent()
                ? Optional.of(comparedWithPlainJvm(test))
                : Optional.of(test).filter(_ -> failsAlike(test, run(Variant.UNDISTURBED, 0)))
                        .map(this::withoutTrigger)));
    }

    /** The runs without delays have no faults either, so a failure in one of them needs neither. */
    private Optional<Diagnosis> disturbed(String test, Optional<Diagnosis> ofTrigger) {
        boolean needsNoDelay = ofTrigger.filter(needed -> needed.category() == Category.THREAD_SWITCH).isPresent()
                || runs(Variant.UNDELAYED, UNDELAYED_SEEDS).anyMatch(run -> failsAlike(test, run));
        return needsNoDelay ? Optional.of(Category.THREAD_SWITCH.alone())
                : ofTrigger.or(() -> ofAllFaults(test)).or(() -> ofAllDelays(test));
    }

    private Optional<Diagnosis> ofAllFaults(String test) {
        boolean hasFaults =
                found.run().counters().keySet().stream().anyMatch(name -> name.startsWith(CounterNames.INJECTED));
        return Optional.of(Category.FAULT.alone())
                .filter(_ -> hasFaults && !failsAlike(test, run(Variant.FAULTLESS, 0)));
    }

    /** Only a test that passes in no run of the simulation can be one of its limits. */
    private Diagnosis withoutTrigger(String test) {
        if (runs(Variant.UNDISTURBED, 1 + FEW_SEEDS).anyMatch(run -> passes(test, run))) {
            return Category.INPUTS.alone();
        }
        if (runs(Variant.UNDELAYED, UNDELAYED_SEEDS).anyMatch(run -> passes(test, run))) {
            return Category.THREAD_SWITCH.alone();
        }
        return found.passingSeed(test).stream().boxed().findFirst()
                .or(() -> runs(Variant.FAULTLESS, UNDELAYED_SEEDS).filter(run -> passes(test, run)).map(RunResult::seed)
                        .findFirst())
                .map(seed -> ofPassingSeed(test, seed - found.run().seed()))
                .orElseGet(() -> comparedWithPlainJvm(test));
    }

    private Diagnosis ofPassingSeed(String test, long distance) {
        if (passes(test, run(Variant.UNDISTURBED, distance))) {
            return Category.INPUTS.alone();
        }
        return passes(test, run(Variant.UNDELAYED, distance)) ? Category.THREAD_SWITCH.alone()
                : Category.TIMING.with("it passes only if a thread is delayed");
    }

    private Diagnosis comparedWithPlainJvm(String test) {
        requireTime();
        var dependence = trial.subject().orderDependence().or(() -> dependenceInClass(test));
        var blamed = PlainComparison.of(trial.subject(), trial.around().system()).blame(test, keyOf(test));
        if (blamed.isEmpty()) {
            return dependence.map(text -> Category.TEST_ORDER.with(text + ". On a plain JVM, it passes in that order"))
                    .orElseGet(() -> Category.SIMULATION_LIMIT.with(likelyLimit(found.run())));
        }
        return dependence.filter(_ -> blamed.get().category() != Category.UPGRADE).map(Category.TEST_ORDER::with)
                .orElse(blamed.get());
    }

    private Optional<String> dependenceInClass(String test) {
        return trial.subject().separated(Set.of(test))
                .filter(alone -> !alone.equals(trial.subject())
                        && passes(test, runner.run(alone, UndisturbedRun.of(options(0)))))
                .map(_ -> "it passes alone, but fails after other tests of its class, which -Ddetsim.hunt=1m finds");
    }

    private static String likelyLimit(RunResult run) {
        return "it fails without any preemption, delay or fault, but passes on a plain JVM. "
                + (run.counters().containsKey(CounterNames.COLLECTIONS)
                        ? "The test calls System.gc(), and a simulation has no garbage collection"
                        : !run.missingServers().isEmpty() ? "The test calls a server outside the simulation"
                                : "The test may rely on garbage collection, real or CPU time, or the host's settings");
    }

    private static Optional<Diagnosis> ofTrigger(Reduction minimal) {
        if (!minimal.faults().isEmpty()) {
            return Optional.of(Category.FAULT.alone());
        }
        return NeededDelay.of(minimal).or(() -> Optional.of(Category.THREAD_SWITCH.alone())
                .filter(_ -> minimal.switches() > 0 || minimal.cause().pair().isPresent()));
    }

    /** Without a minimal trigger, the longest delay of the seed up to the end of the test gives an upper bound. */
    private Optional<Diagnosis> ofAllDelays(String test) {
        requireTime();
        var recorded = new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches();
        var run = runner.run(trial.subject().endingWith(test), options(0).recorded(recorded));
        long nanos = run.recording().switches().stream()
                .mapToLong(injected -> injected instanceof Delay delay ? delay.nanos() : 0).max().orElse(0);
        return nanos > 0 && failsAlike(test, run) ? Optional.of(NeededDelay.atMost(nanos)) : Optional.empty();
    }

    private Stream<RunResult> runs(Variant variant, int seeds) {
        return IntStream.range(0, seeds)
                .takeWhile(seed -> runs.containsKey(new Experiment(variant, seed)) || !deadline.isOver())
                .mapToObj(seed -> run(variant, seed));
    }

    private RunResult run(Variant variant, long distance) {
        if (!runs.containsKey(new Experiment(variant, distance))) {
            requireTime();
        }
        var subject = found.tests().size() > 1 ? trial.subject()
                : trial.subject().endingWith(found.tests().iterator().next());
        var faultless = options(distance).planned(options(distance).plan().struck(List.of()));
        long start = trial.around().clocks().nanos();
        var result = runs.computeIfAbsent(new Experiment(variant, distance),
                _ -> runner.run(subject, switch (variant) {
                    case UNDISTURBED -> UndisturbedRun.of(faultless);
                    case UNDELAYED -> faultless.heldUp(Delays.NONE);
                    case FAULTLESS -> faultless;
                }));
        spentNanos += trial.around().clocks().nanos() - start;
        return result;
    }

    private RunOptions options(long distance) {
        return trial.plan().options(found.run().seed() + distance).shown(Printing.NOTHING);
    }

    private boolean failsAlike(String test, RunResult run) {
        return run.tests().containsKey(test)
                && FailureIdentity.of(trial.subject()).key(run.of(test)).equals(keyOf(test));
    }

    private FailureKey keyOf(String test) {
        return FailureIdentity.of(trial.subject()).key(requireNonNull(found.failed().get(test)));
    }

    private static boolean passes(String test, RunResult run) {
        return run.tests().containsKey(test) && run.of(test).passed();
    }
}
