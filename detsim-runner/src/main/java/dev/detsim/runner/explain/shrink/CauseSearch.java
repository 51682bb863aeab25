package dev.detsim.runner.explain.shrink;

import dev.detsim.FaultKind;
import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.Region;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Experiments with a minimal trigger. The most useful ones come first, because the time may run out.
 *
 * <p>A failure gets no racing accesses in these cases:
 *
 * <ul>
 * <li>Faults alone cause it.
 * <li>No single point is found at which stopping a thread makes the difference between passing and failing.
 * <li>Such a point is found, but a fault happens later. Stopping the thread may then only change which operation the fault interrupts.
 * <li>The two threads are on different nodes, and the run has faults.
 * </ul>
 */
record CauseSearch(Trigger original, Trigger minimal, Attempts attempts) {
    /** Share of the remaining time that the search for an earlier decision may use. */
    private static final double RISE_TIME_SHARE = 0.5;
    /** The same for the racing accesses, if the trigger has faults. */
    private static final double PAIR_TIME_SHARE = 0.6;
    /** The same for the window of a fault. */
    private static final double WINDOW_TIME_SHARE = 0.85;
    /** Maximum number of schedules that are run to find other racing pairs. */
    private static final int OTHER_SCHEDULES = 80;
    /** Maximum number of failing runs among those schedules that are analyzed. */
    private static final int OTHER_FAILURES = 2;
    /** Number of schedules that must pass with another locale or date before the failure is attributed to it. */
    private static final int ENVIRONMENT_SCHEDULES = 5;

    /** Runs the experiments, given the recorded run of the minimal trigger. */
    Cause run(RunResult failed) {
        boolean isDated = failed.recording().dated();
        var plan = minimal.toPlan();
        var environment =
                Stream.concat(neededLocale(plan).stream(), isDated ? neededDate(plan).stream() : Stream.empty())
                        .toList();
        var pair = attempts.within(minimal.faults().isEmpty() ? 1 : PAIR_TIME_SHARE, () -> pairOf(plan));
        Optional<FaultWindow> window = pair.isPresent() || minimal.faults().isEmpty() ? Optional.empty()
                : attempts.within(WINDOW_TIME_SHARE, () -> WindowSearch.of(minimal, failed, attempts));
        var passing = nearestPassing(pair, window);
        var rise = pair.flatMap(found -> attempts.within(RISE_TIME_SHARE, () -> riseBefore(plan, found)));
        return new Cause(environment, pair, passing, rise, pair.isEmpty() ? List.of() : otherPairs(), window);
    }

    /** A stop that lets another node get ahead may only shift what happens during a fault, or turn one failure into another. */
    private Optional<RacingPair> pairOf(RunPlan plan) {
        return new RaceBisection(plan, attempts).pair()
                .filter(pair -> pair.first().node().equals(pair.second().node()) || (minimal.faults().isEmpty()
                        && attempts.result(pair.passing()).filter(RunResult::passed).isPresent()));
    }

    /** Returns the first plan that passes: the race in reverse, another crash, the trigger without its last fault or delay, or without all of them. */
    private Optional<RunPlan> nearestPassing(Optional<RacingPair> pair, Optional<FaultWindow> window) {
        var faults = minimal.faults();
        var delays = minimal.delays();
        var fewer = Stream.of(minimal.withFaults(faults.subList(0, Math.max(0, faults.size() - 1))),
                minimal.withDelays(delays.subList(0, Math.max(0, delays.size() - 1))),
                minimal.withFaults(List.of()).withDelays(List.of()))
                .filter(other -> other.parts().size() < minimal.parts().size());
        return Stream.of(pair.map(RacingPair::passing).stream(), otherCrashes(window), fewer.map(Trigger::toPlan))
                .flatMap(plans -> plans).distinct()
                .filter(plan -> attempts.result(plan).filter(RunResult::passed).isPresent()).findFirst();
    }

    /** Only a run with a crash has a recovery to compare. A kill is a power failure that loses no data. */
    private Stream<RunPlan> otherCrashes(Optional<FaultWindow> window) {
        return minimal.faults().reversed().stream().limit(1).filter(FaultEvent::isCrash).flatMap(crash -> Stream.concat(
                Stream.of(WindowSearch.replacing(minimal, List.of(crash.as(FaultKind.KILL))))
                        .filter(_ -> crash.kind() != FaultKind.KILL),
                window.stream().flatMap(found -> found.outside().stream())));
    }

    /** A trigger with one delay has no earlier decision. */
    private Optional<Rise> riseBefore(RunPlan plan, RacingPair pair) {
        return plan.threads().isCalm() && minimal.delays().size() <= 1 ? Optional.empty()
                : new RaceBisection(plan, attempts).earlierRise(pair.failing().threads().cut().orElseThrow().step())
                        .filter(rise -> !rise.stopped().frames().equals(pair.second().frames()));
    }

    /** Lets the seed choose other schedules and delays for the same workload and faults, and analyzes the first few that fail. */
    private List<RacingPair> otherPairs() {
        var faults = original.with(minimal.parts());
        return IntStream.rangeClosed(1, OTHER_SCHEDULES).takeWhile(_ -> !attempts.isOver())
                .mapToObj(faults::withLaterVariant).map(Trigger::withRandomDelays).filter(attempts::fails)
                .limit(OTHER_FAILURES)
                .flatMap(other -> pairOf(other).stream()).toList();
    }

    private Optional<String> neededLocale(RunPlan plan) {
        var region = Region.drawn(plan.key());
        var usual = plan.with(plan.settings().with(PlanSettings.Option.LOCALE, "default"));
        return region.equals(Region.USUAL) || usual.equals(plan) || !passes(usual) ? Optional.empty()
                : Optional.of(region + "; the run passes with " + Region.USUAL);
    }

    /** Tries noon of two ordinary days, which differ in year, month, day of the month and day of the week. */
    private Optional<String> neededDate(RunPlan plan) {
        var ordinary = Stream.of("2025-01-15T12:00:00Z", "2026-06-09T12:00:00Z").map(Instant::parse).toList();
        return ordinary.stream().filter(date -> passes(plan.dated(date))).findFirst()
                .map(date -> "start date " + plan.date() + "; the run passes from " + date);
    }

    /** Another environment may shift the schedule, so a few schedules have to pass. */
    private boolean passes(RunPlan plan) {
        return IntStream.range(0, ENVIRONMENT_SCHEDULES).mapToObj(new Trigger(plan, minimal.parts())::withLaterVariant)
                .allMatch(other -> attempts.result(other.toPlan()).filter(RunResult::passed).isPresent());
    }
}
