package dev.detsim.runner.explain.shrink;

import dev.detsim.Delays;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The passes that find the one delay that causes a race condition. Removing delays one by one rarely works in a long run: each of them shifts
 * the time, so the race needs them all. Instead, a suspect is tried alone and without any preemption. If the run still fails, nothing else can
 * have made the threads interleave.
 */
final class DelayIsolation {
    /** Duration with which a short suspect is also tried. Sweeps inject delays of this length anywhere. */
    private static final long LONG_NANOS = 8_000_000;
    /** Duration with which a long suspect is also tried. */
    private static final long SHORT_NANOS = 250_000;
    /** A suspect below this duration counts as short. */
    private static final long SHORT_SUSPECT_NANOS = 1_600_000;
    /** Maximum number of code sites that are tried alone. */
    private static final int MAX_SITES = 16;
    /** Maximum number of visits to one site that are tried alone. */
    private static final int MAX_VISITS = 16;
    /** Maximum number of faults in a trigger whose delays are isolated. */
    private static final int MAX_FAULTS = 5;

    private DelayIsolation() {
    }

    /** Tries the stop that bisection shows to be decisive. */
    static Optional<Trigger> decisiveStop(Trigger failing, Attempts attempts) {
        return !needsIsolation(failing) ? Optional.empty()
                : new RaceBisection(failing.toPlan(), attempts).latestStop().flatMap(attempts::recording)
                        .flatMap(run -> run.evidence().cut().stopAsDelay()).map(Delay.class::cast)
                        .flatMap(stop -> attempts.firstFailing(Stream.of(alone(failing, stop)))
                                .or(() -> amplified(failing, stop, attempts)));
    }

    /** Tries the sites of the last delays. */
    static Optional<Trigger> lastSites(Trigger failing, Attempts attempts) {
        var suspects = new LinkedHashMap<Delay, Delay>();
        for (var delay : needsIsolation(failing) ? failing.delays().reversed() : List.<Delay>of()) {
            delay.position().ifPresent(_ -> suspects.putIfAbsent(atEveryVisit(delay, 0), delay));
        }
        return suspects.values().stream().limit(MAX_SITES)
                .flatMap(suspect -> amplified(failing, suspect, attempts).stream()).findFirst();
    }

    private static boolean needsIsolation(Trigger failing) {
        return (!failing.explainsInterleaving() || failing.delays().size() > 1)
                && failing.faults().size() <= MAX_FAULTS;
    }

    private static Trigger alone(Trigger failing, Delay delay) {
        return failing.nonPreemptive().withDelays(List.of(delay));
    }

    /** Tries a delay at every visit to its site, for its own duration and for a much longer or shorter one. */
    private static Optional<Trigger> amplified(Trigger failing, Delay suspect, Attempts attempts) {
        if (failing.plan().threads().often() == Delays.NONE) {
            return Optional.empty();
        }
        var durations = suspect.nanos() == 0 ? Stream.of(SHORT_NANOS, LONG_NANOS)
                : Stream.of(suspect.nanos(), suspect.nanos() < SHORT_SUSPECT_NANOS ? LONG_NANOS : SHORT_NANOS);
        return durations.map(nanos -> alone(failing, atEveryVisit(suspect, nanos)))
                .filter(every -> attempts.failsWithAnyDelays(every.toPlan()))
                .flatMap(every -> atOneVisit(every, attempts)
                        .or(() -> Optional.of(every).filter(attempts::hasPlausibleDelays)).stream())
                .findFirst();
    }

    static Delay atEveryVisit(Delay delay, long nanos) {
        return new Delay(delay.position().orElseThrow().atVisit(Position.EVERY), nanos, delay.withProcess(),
                Optional.empty());
    }

    /** One visit makes a shorter timeline than all of them. */
    private static Optional<Trigger> atOneVisit(Trigger every, Attempts attempts) {
        var visits = Attempts.shortestPrefix(attempts.delaysOf(every.toPlan()),
                prefix -> attempts.failsWithAnyDelays(every.withDelays(prefix).toPlan()));
        return attempts
                .firstFailing(visits.reversed().stream().limit(MAX_VISITS).map(visit -> alone(every, visit)));
    }
}
