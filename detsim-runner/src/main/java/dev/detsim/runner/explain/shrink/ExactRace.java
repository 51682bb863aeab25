package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Position;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds racing accesses that do not depend on the seed. A seed makes only some accesses scheduling points, so a bisection of its run ends
 * somewhere near the race. The decisive stop is therefore repeated alone, in a run in which every access of the project is such a point.
 */
record ExactRace(Trigger failing, Attempts attempts) {
    /** Returns the exact pair, or else that of the seed's own run; empty if there is none, or no time to find it. */
    Optional<RacingPair> pair() {
        var own = new RaceBisection(failing.toPlan(), attempts);
        return own.latestStop()
                .flatMap(stopped -> alone(stopped).flatMap(exact -> new RaceBisection(exact.toPlan(), attempts).pair())
                        .or(() -> own.pairAt(stopped)))
                .filter(pair -> pair.first().node().equals(pair.second().node()));
    }

    /** A stop at the cut itself has no position of its own. It is the last delay of the run. */
    private Optional<Trigger> alone(RunPlan stopped) {
        return attempts.recording(stopped).flatMap(run -> run.evidence().cut().stopAsDelay()).map(Delay.class::cast)
                .or(() -> attempts.delaysOf(stopped).reversed().stream().findFirst())
                .flatMap(stop -> attempts.firstFailing(Stream.of(stop, afterAnything(stop)).map(this::withOnly)));
    }

    /** With more scheduling points, another one may precede the stop, and its visits are numbered differently. */
    private static Delay afterAnything(Delay stop) {
        var at = stop.position().orElseThrow();
        return stop.movedTo(new Position(at.node(), at.site(), Optional.empty(), Position.EVERY));
    }

    private Trigger withOnly(Delay stop) {
        var calm = failing.nonPreemptive().withDelays(List.of(stop));
        var threads = calm.plan().threads();
        var rates = new SwitchRates(0, 0, 0, true, threads.switches().filter(SwitchRates::libraries).isPresent())
                .underFaults(false, threads.switches().filter(SwitchRates::throttled).isPresent());
        return new Trigger(calm.plan().scheduled(new ThreadPlan(Optional.of(rates), threads.speeds(), threads.often(),
                threads.holdUps(), Optional.empty(), true, threads.variant())), calm.parts());
    }
}
