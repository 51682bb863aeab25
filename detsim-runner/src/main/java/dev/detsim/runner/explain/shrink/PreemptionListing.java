package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The pass that replaces a random schedule by a non-preemptive one with a list of preemptions, and removes those that are not needed. */
final class PreemptionListing {
    /** Maximum number of delays and preemptions that the pass tries to replace with one preemption. */
    private static final int MAX_REPLACED_DELAYS = 5;

    private PreemptionListing() {
    }

    static Optional<Trigger> apply(Trigger failing, Attempts attempts) {
        if (failing.plan().threads().isCalm()) {
            return withOnePreemption(failing, attempts);
        }
        var switches = attempts.recording(failing.toPlan()).stream().flatMap(run -> run.switches().stream())
                .map(Delay.class::cast).toList();
        var delays = switches.stream().filter(delay -> delay.next().isEmpty()).toList();
        var lists = failing.explainsInterleaving() ? Stream.of(delays) : Stream.of(delays, switches);
        return attempts.firstFailing(lists.map(failing.nonPreemptive()::withDelays))
                .flatMap(listed -> RangeRemoval.underSchedules(1).apply(listed, attempts));
    }

    /** One preemption may only change which thread arrives at another. With its roles swapped, that other one is then enough. */
    private static Optional<Trigger> withOnePreemption(Trigger listed, Attempts attempts) {
        var successors = listed.delays().stream().flatMap(delay -> delay.next().stream()).distinct().toList();
        if (successors.size() < 2 || listed.delays().size() > MAX_REPLACED_DELAYS) {
            return Optional.empty();
        }
        return attempts.firstFailing(attempts.recording(listed.toPlan()).stream()
                .flatMap(run -> run.strikes().reversed().stream())
                .flatMap(strike -> strike.byPlace() instanceof Delay delay
                        ? successors.stream().map(next -> Delay.preemption(delay.at(), next)) : Stream.empty())
                .map(one -> listed.withDelays(List.of(one))));
    }
}
