package dev.detsim.runner.explain;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.schedule.WakeUps;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the class of a failure. For a plain test, it runs experiments that show what the failure needs.
 * An experiment without a result ends it, because the other results could suggest the wrong class.
 *
 * @param subject     what the experiments run; the whole class if several of its tests share them
 * @param passingSeed a seed of the sweep in which the test has passed
 */
record Classifier(FailedTest test, Experiments experiments, Subject subject, OptionalLong passingSeed) {
    /** The number of further seeds in an experiment whose runs are expected to agree. */
    private static final int FEW_SEEDS = 3;
    /** The number of seeds without delays that get the chance to show another result. */
    private static final int UNDELAYED_SEEDS = 10;

    private enum Variant {
        /** No fault, delay or preemption. */
        UNDISTURBED,
        /** Only spurious wakeups. */
        WOKEN,
        /** No fault or delay. */
        UNDELAYED,
        /** No fault. */
        FAULTLESS
    }

    /** Returns the class of a plain test that also fails without preemptions, delays and faults; otherwise empty. */
    Optional<Diagnosis> beforeShrinking() {
        if (!test.isPlain()) {
            return Optional.empty();
        }
        return test.trial().subject().orderDependence().isPresent() ? Optional.of(comparedWithPlainJvm())
                : test.failsAlikeIn(run(Variant.UNDISTURBED, 0)) ? Optional.of(withoutTrigger()) : Optional.empty();
    }

    /** Returns the class of any other failure. The runs without delays have no faults either, so a failure in one of them needs neither. */
    Optional<Diagnosis> afterShrinking(Optional<Reduction> trigger) {
        var ofTrigger = trigger.flatMap(this::ofTrigger);
        if (!test.isPlain()) {
            return ofTrigger;
        }
        var ofWakeups = ofWakeups();
        if (ofWakeups.isPresent()) {
            return ofWakeups;
        }
        boolean needsNoDelay = ofTrigger.filter(needed -> needed.category() == Category.THREAD_SWITCH).isPresent()
                || runs(Variant.UNDELAYED, UNDELAYED_SEEDS).anyMatch(test::failsAlikeIn);
        return needsNoDelay ? Optional.of(Category.THREAD_SWITCH.alone())
                : ofTrigger.or(this::ofAllFaults).or(this::ofAllDelays);
    }

    /** Shrinking cannot remove wakeups, so it would blame the delays that lead to them. These two variants differ in nothing else. */
    private Optional<Diagnosis> ofWakeups() {
        if (!WakeUps.of(test.options().plan()).any()) {
            return Optional.empty();
        }
        return runs(Variant.WOKEN, UNDELAYED_SEEDS).filter(test::failsAlikeIn)
                .map(run -> run.seed() - test.run().seed()).findFirst()
                .filter(distance -> test.passesIn(run(Variant.UNDISTURBED, distance)))
                .map(_ -> Category.WAKEUP.alone());
    }

    /** Unfinished shrinking has not shown that the faults which it has left are needed. */
    private Optional<Diagnosis> ofTrigger(Reduction minimal) {
        if (!minimal.faults().isEmpty() && (minimal.isDone() || needsFaults())) {
            return Optional.of(Category.FAULT.alone());
        }
        return Optional.of(minimal).filter(_ -> !minimal.isUnchanged() && minimal.faults().isEmpty())
                .flatMap(_ -> NeededDelay.of(minimal).or(() -> Optional.of(Category.THREAD_SWITCH.alone())
                        .filter(_ -> minimal.switches() > 0 || minimal.cause().pair().isPresent())));
    }

    private Optional<Diagnosis> ofAllFaults() {
        boolean hasFaults =
                test.run().counters().keySet().stream().anyMatch(name -> name.startsWith(CounterNames.INJECTED));
        return Optional.of(Category.FAULT.alone()).filter(_ -> hasFaults && needsFaults());
    }

    private boolean needsFaults() {
        return !test.failsAlikeIn(run(Variant.FAULTLESS, 0));
    }

    /** Without a minimal trigger, the longest delay of the seed up to the end of the test gives an upper bound. */
    private Optional<Diagnosis> ofAllDelays() {
        var recorded = new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches();
        var run = experiments.run(test.subject(), test.options().recorded(recorded));
        long nanos = run.recording().switches().stream()
                .mapToLong(injected -> injected instanceof Delay delay ? delay.nanos() : 0).max().orElse(0);
        return nanos > 0 && test.failsAlikeIn(run) ? Optional.of(NeededDelay.atMost(nanos)) : Optional.empty();
    }

    /** Only a test that passes in no run of the simulation is compared with a plain JVM. */
    private Diagnosis withoutTrigger() {
        if (runs(Variant.UNDISTURBED, 1 + FEW_SEEDS).anyMatch(test::passesIn)) {
            return Category.INPUTS.alone();
        }
        if (runs(Variant.UNDELAYED, UNDELAYED_SEEDS).anyMatch(test::passesIn)) {
            return Category.THREAD_SWITCH.alone();
        }
        return passingSeed.stream().boxed().findFirst()
                .or(() -> runs(Variant.FAULTLESS, UNDELAYED_SEEDS).filter(test::passesIn).map(RunResult::seed)
                        .findFirst())
                .map(seed -> ofPassingSeed(seed - test.run().seed())).orElseGet(this::comparedWithPlainJvm);
    }

    private Diagnosis ofPassingSeed(long distance) {
        if (test.passesIn(run(Variant.UNDISTURBED, distance))) {
            return Category.INPUTS.alone();
        }
        return test.passesIn(run(Variant.UNDELAYED, distance)) ? Category.THREAD_SWITCH.alone()
                : Category.TIMING.with("it passes only if a thread is delayed");
    }

    private Diagnosis comparedWithPlainJvm() {
        if (FailureKind.SYMPTOM.ended(test.view(test.run()))) {
            return Category.UNKNOWN.with("it needs no trigger, and a plain JVM does not judge symptoms");
        }
        var dependence = test.trial().subject().orderDependence().or(this::dependenceInClass);
        var blamed = PlainComparison.blame(test, experiments);
        if (blamed.isEmpty()) {
            return dependence.map(text -> Category.TEST_ORDER.with(text + ". On a plain JVM, it passes in that order"))
                    .orElseGet(() -> Category.SIMULATION_ONLY.with(likelyCause(test.run())));
        }
        return dependence.map(Category.TEST_ORDER::with).orElse(blamed.get());
    }

    private Optional<String> dependenceInClass() {
        var all = test.trial().subject();
        return all.separated(Set.of(test.id()))
                .filter(alone -> !alone.equals(all)
                        && test.passesIn(experiments.run(alone, UndisturbedRun.of(test.options()))))
                .map(_ -> "it passes alone, but fails after other tests of its class, which -Ddetsim.hunt=1m finds");
    }

    private static String likelyCause(RunResult run) {
        return "it fails without any preemption, delay or fault, but passes on a plain JVM. "
                + (run.missingServers().isEmpty()
                        ? "The test may rely on the speed of a thread, or on the host's settings"
                        : "The test calls a server outside the simulation");
    }

    /** Returns a variant of so many seeds from the failing one on, as far as the usual time of the stage allows. */
    private Stream<RunResult> runs(Variant variant, int seeds) {
        return IntStream.range(0, seeds)
                .mapToObj(distance -> experiments.runIfTime(subject, options(variant, distance)))
                .takeWhile(Optional::isPresent).flatMap(Optional::stream);
    }

    private RunResult run(Variant variant, long distance) {
        return experiments.run(subject, options(variant, distance));
    }

    private RunOptions options(Variant variant, long distance) {
        var seed = test.trial().plan().options(test.run().seed() + distance).shown(Printing.NOTHING);
        var faultless = seed.planned(seed.plan().struck(List.of()));
        return switch (variant) {
            case UNDISTURBED -> UndisturbedRun.of(faultless);
            case WOKEN -> UndisturbedRun.of(faultless).heldUp(Delays.ALWAYS);
            case UNDELAYED -> faultless.heldUp(Delays.NONE);
            case FAULTLESS -> faultless;
        };
    }
}
