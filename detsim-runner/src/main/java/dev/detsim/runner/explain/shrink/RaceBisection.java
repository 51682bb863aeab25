package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Cut;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CutResult;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Stop;
import dev.detsim.core.trace.Strike;
import dev.detsim.core.trace.ThreadStack;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the two racing accesses of a failing run by experiment.
 *
 * <ol>
 * <li>It {@linkplain Cut cuts} the run, and bisects for the step from which the failure needs no more preemptions or delays.
 * <li>If the decision at that step stops a thread, it moves the stop later, as long as the run still fails.
 * <li>It bisects for how far the other threads must get before the stopped thread resumes.
 * </ol>
 *
 * Outcomes are not monotone, so the result is one boundary between failing and passing runs, and there may be others.
 */
record RaceBisection(RunPlan plan, Attempts attempts) {
    /** Number of random continuations from which the chance of failure at a step is estimated. */
    private static final int CONTINUATIONS = 16;
    /** Minimum number of failing continuations for the failure to count as likely. */
    private static final int LIKELY_FAILURES = CONTINUATIONS / 2;
    /** Minimum number of failing continuations that one decision must add to be reported. */
    private static final int SHARP_RISE = CONTINUATIONS / 2;

    /** Returns the failing plan in which the decisive stop is as late as possible; empty if no single stop is decisive. */
    Optional<RunPlan> latestStop() {
        if (fails(Cut.at(0))) {
            return Optional.empty();
        }
        long refusals = attempts.refusals();
        return attempts.result(plan).map(run -> Attempts.bisect(0, run.steps() + 1, step -> fails(Cut.at(step))))
                .flatMap(
                        step -> observed(Cut.at(step)).flatMap(CutResult::decision).flatMap(stop -> latest(step, stop)))
                .filter(_ -> attempts.refusals() == refusals).map(plan::cut);
    }

    private Optional<Cut> latest(long step, Stop stop) {
        LongFunction<Cut> stopAt = point -> Cut.at(point == 0 ? step : step - 1).stopping(stop.at(point));
        if (!fails(stopAt.apply(stop.point()))) {
            return Optional.empty();
        }
        long width = 1;
        while (width < Integer.MAX_VALUE && fails(stopAt.apply(stop.point() + width))) {
            width *= 2;
        }
        long tooLate = Attempts.bisect(stop.point() + width / 2, stop.point() + width, n -> !fails(stopAt.apply(n)));
        return Optional.of(stopAt.apply(tooLate - 1));
    }

    /** Returns the two accesses and the twin runs; empty if there is no such pair, or no time to find it. */
    Optional<RacingPair> pair() {
        return latestStop().flatMap(this::pairAt);
    }

    /** Returns the same, given the result of {@link #latestStop}. */
    Optional<RacingPair> pairAt(RunPlan stopped) {
        long refusals = attempts.refusals();
        return stopped.threads().cut().flatMap(this::released).filter(_ -> attempts.refusals() == refusals);
    }

    private Optional<RacingPair> released(Cut stopped) {
        long all = observed(stopped).map(CutResult::otherPoints).orElse(0L);
        long needed = Attempts.bisect(-1, all, points -> fails(stopped.releasingAfter(points)));
        // A thread can do decisive work before its first point, such as taking the lock that it has waited for.
        var passing = needed > 0 ? stopped.releasingAfter(needed - 1)
                : Cut.at(stopped.step() - (stopped.stop().orElseThrow().point() == 0 ? 1 : 0));
        var failing = plan.cut(stopped.releasingAfter(needed));
        return attempts.recording(failing).filter(RaceBisection::followsAllFaults).flatMap(run -> {
            var happened = run.strikes().stream().map(Strike::listed).collect(Collectors.toSet());
            var trimmed = failing.scheduled(failing.threads().delayed(
                    failing.threads().holdUps().map(listed -> listed.stream().filter(happened::contains).toList())));
            var cut = run.evidence().cut();
            return cut.stopped().flatMap(late -> cut.overtaking().map(
                    early -> new RacingPair(early, late, trimmed, trimmed.cut(passing), cut.classes())));
        });
    }

    /** A stop before a fault may only shift the moment that the fault hits, and then says nothing about the bug. */
    private static boolean followsAllFaults(Recording run) {
        long stop = run.evidence().cut().stopped().map(ThreadStack::step).orElse(0L);
        return run.events().stream()
                .noneMatch(event -> event.isDisturbance() && event.kind() != Kind.HOLD_UP && event.step() > stop);
    }

    /**
     * Returns the thread that is stopped where the chance of failure first rises sharply, if that is before this step. The chance is the
     * share of random continuations that fail.
     */
    Optional<Rise> earlierRise(long decisiveStep) {
        long refusals = attempts.refusals();
        if (decisiveStep < 2 || failures(decisiveStep - 1) < LIKELY_FAILURES) {
            return Optional.empty();
        }
        long step = Attempts.bisect(0, decisiveStep - 1, middle -> failures(middle) >= LIKELY_FAILURES);
        int before = failures(step - 1);
        int after = failures(step);

        return after - before < SHARP_RISE || attempts.refusals() > refusals ? Optional.empty()
                : variants(step).filter(this::fails).findFirst().flatMap(cut -> attempts.recording(plan.cut(cut)))
                        .flatMap(run -> run.evidence().cut().stopped())
                        .map(stack -> new Rise(stack, before, after, CONTINUATIONS));
    }

    private int failures(long step) {
        return (int) variants(step).filter(this::fails).count();
    }

    private static Stream<Cut> variants(long step) {
        return IntStream.rangeClosed(1, CONTINUATIONS).mapToObj(Cut.at(step)::withVariant);
    }

    private Optional<CutResult> observed(Cut cut) {
        return attempts.result(plan.cut(cut)).map(run -> run.recording().evidence().cut());
    }

    private boolean fails(Cut cut) {
        return attempts.fails(plan.cut(cut));
    }
}
