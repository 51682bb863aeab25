package dev.detsim.runner.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the one delay that causes a race condition among the hundreds of a long run.
 *
 * <p>
 * Removing delays one by one rarely works there: each of them shifts the time, so the race needs them all. Instead, a suspect is tried
 * alone, at every visit to its site, and without any preemption. If the run still fails, nothing else can have made the threads interleave.
 */
record DelayIsolator(Attempts attempts) {
    /** A suspect is also tried with the one of these durations that differs more from its own, in nanoseconds. */
    private static final long SHORT = 200_000;
    private static final long LONG = 8_000_000;
    private static final int SINGLE_VISITS = 24;

    /** Removes the delays that come after the cause. */
    Trigger withoutLateDelays(Trigger failing) {
        return failing.delayedBy(attempts.shortestPrefix(failing.delays(), failing::delayedBy));
    }

    /** Returns a failing trigger with a single delay, trying the sites of the last delays first. */
    Optional<Trigger> isolate(Trigger failing, int mostSites) {
        var suspects = new LinkedHashMap<Delay, Delay>();
        for (var delay : failing.delays().reversed()) {
            delay.position().ifPresent(_ -> suspects.putIfAbsent(atEveryVisit(delay, 0), delay));
        }
        for (var suspect : suspects.values().stream().limit(mostSites).toList()) {
            var found = amplified(failing.calm(), suspect);
            if (found.isPresent()) {
                return found.map(every -> atOneVisit(every).orElse(every));
            }
        }
        return Optional.empty();
    }

    private Optional<Trigger> amplified(Trigger calm, Delay suspect) {
        long other = suspect.nanos() < Math.sqrt(SHORT * LONG) ? LONG : SHORT;
        return Stream.of(suspect.nanos(), other).map(nanos -> calm.delayedBy(List.of(atEveryVisit(suspect, nanos))))
                .filter(attempts::fails).findFirst();
    }

    static Delay atEveryVisit(Delay delay, long nanos) {
        return new Delay(delay.position().orElseThrow().atVisit(Position.EVERY), nanos, delay.withProcess(),
                Optional.empty());
    }

    /** One visit makes a shorter timeline than all of them. */
    private Optional<Trigger> atOneVisit(Trigger every) {
        var visits = withoutLateDelays(every.delayedBy(attempts.delaysOf(every.toPlan()))).delays();
        return visits.reversed().stream().limit(SINGLE_VISITS).map(visit -> every.delayedBy(List.of(visit)))
                .filter(attempts::fails).findFirst();
    }

    /**
     * Searches for the same failure with new delays and without preemptions. This finds a race condition that a preemption has caused
     * in the original run, where no delay points at it.
     */
    Optional<Trigger> searchAgain(Trigger failing, int skipped, int runs) {
        for (int variant = skipped + 1; variant <= skipped + runs; variant++) {
            var calm = failing.delayedBy(List.of()).calm().variant(variant);
            var listed = calm.toPlan();
            var unlisted = listed.scheduled(listed.threads().delayed(Optional.empty()));
            if (attempts.fails(unlisted)) {
                return Optional.of(calm.delayedBy(attempts.delaysOf(unlisted))).filter(attempts::fails)
                        .map(this::withoutLateDelays);
            }
        }
        return Optional.empty();
    }
}
