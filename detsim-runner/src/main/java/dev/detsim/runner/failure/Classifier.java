package dev.detsim.runner.failure;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Durations;
import dev.detsim.core.trace.Payload;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.shrink.Reduction;
import dev.detsim.runner.summary.Diagnosis;
import dev.detsim.runner.summary.Diagnosis.Category;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.trial.UndisturbedRun;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Finds the class of a failure. For a plain test, it runs experiments that separate the project's bugs from the limits of the simulation. */
record Classifier(Trial trial, Reductions.Runner runner) {
    /** The number of further seeds in an experiment whose runs are expected to agree. */
    private static final int FEW_SEEDS = 3;
    /** The number of seeds without delays that get the chance to show the same failure. */
    private static final int UNDELAYED_SEEDS = 10;

    /** Returns the diagnoses by test, or that of a simulation under {@link Again#WHOLE}. */
    Map<String, Diagnosis> of(FoundFailure found, Map<String, Reduction> minimal) {
        var diagnoses = new LinkedHashMap<String, Diagnosis>();
        Optional.ofNullable(minimal.get(Again.WHOLE)).flatMap(Classifier::ofTrigger)
                .ifPresent(diagnosis -> diagnoses.put(Again.WHOLE, diagnosis));
        for (String test : found.tests()) {
            var experiments = new Experiments(trial, runner, test, found.run().of(test));
            ofTest(experiments, Optional.ofNullable(minimal.get(test)))
                    .ifPresent(diagnosis -> diagnoses.put(test, diagnosis));
        }
        return diagnoses;
    }

    private Optional<Diagnosis> ofTest(Experiments test, Optional<Reduction> minimal) {
        if (test.failsIn(0, UndisturbedRun::of)) {
            return Optional.of(withoutTrigger(test));
        }
        var needed = minimal.flatMap(Classifier::ofTrigger);
        boolean needsNoDelay = needed.filter(found -> found.category() == Category.THREAD_SWITCH).isPresent()
                || IntStream.range(0, UNDELAYED_SEEDS)
                        .anyMatch(seed -> test.failsIn(seed, options -> options.heldUp(Delays.NONE)));
        return needsNoDelay ? Optional.of(Category.THREAD_SWITCH.alone()) : needed;
    }

    private Diagnosis withoutTrigger(Experiments test) {
        if (!IntStream.rangeClosed(1, FEW_SEEDS).allMatch(seed -> test.failsIn(seed, UndisturbedRun::of))) {
            return Category.INPUTS.alone();
        }
        if (!IntStream.rangeClosed(1, FEW_SEEDS).allMatch(seed -> test.failsIn(seed, options -> options))
                || test.run().seed() != trial.plan().seeds().at(0)) {
            return Category.THREAD_SWITCH.alone();
        }
        var order = trial.subject().orderDependence();
        return PlainJvm.failures(trial.subject(), trial.around().system())
                .map(failed -> !failed.contains(test.id()) ? Category.SIMULATION_LIMIT.with(likelyLimit(test.run()))
                        : order.map(Category.TEST_ORDER::with).orElseGet(Category.PLAIN_JVM::alone))
                .orElseGet(() -> Category.UNKNOWN.with("every seed fails, and a run on a plain JVM did not finish"));
    }

    private static String likelyLimit(RunResult run) {
        return "every seed fails without any preemption, delay or fault, but a plain JVM passes. "
                + (run.counters().containsKey(CounterNames.COLLECTIONS)
                        ? "The test calls System.gc(), and a simulation has no garbage collection"
                        : !run.missingServers().isEmpty() ? "The test calls a server outside the simulation"
                                : "The test may rely on garbage collection, real time or the host's settings");
    }

    private static Optional<Diagnosis> ofTrigger(Reduction minimal) {
        long nanos = minimal.holdUps().stream()
                .mapToLong(event -> event.payload() instanceof Payload.Delay delay ? delay.nanos() * event.times() : 0)
                .sum();
        if (!minimal.faults().isEmpty()) {
            return Optional.of(Category.FAULT.alone());
        }
        if (nanos > 0) {
            return Optional.of(Category.DELAY.lasting(nanos, Durations.text(nanos)));
        }
        return minimal.switches() > 0 || minimal.cause().pair().isPresent()
                ? Optional.of(Category.THREAD_SWITCH.alone())
                : Optional.empty();
    }

    /** The runs of a subject that end with one of its tests, which has failed in {@code run}. */
    private record Experiments(Trial trial, Reductions.Runner runner, String id, RunResult run) {
        /** Returns whether the test fails in the same way in a variant of the seed that is so far after the failing one. */
        boolean failsIn(int distance, UnaryOperator<RunOptions> variant) {
            var options = variant.apply(trial.plan().options(run.seed() + distance)).shown(Printing.NOTHING);
            return Optional.ofNullable(runner.run(trial.subject().endingWith(id), options).tests().get(id))
                    .flatMap(RunResult.Verdict::failure)
                    .filter(thrown -> Failure.symptom(thrown).equals(Failure.symptom(run.failure().orElseThrow())))
                    .isPresent();
        }
    }
}
