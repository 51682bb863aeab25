package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces several delays at one site by a single delay of their total duration. Removing such delays would shift everything after them,
 * whereas merging them keeps the timing of the rest of the run.
 */
record DelayMerger(Attempts attempts) {
    static Optional<Trigger> apply(Trigger failing, Attempts attempts) {
        return Optional.of(new DelayMerger(attempts).merge(failing));
    }

    /** Returns a failing trigger in which as many sites as possible have one delay. */
    Trigger merge(Trigger failing) {
        var bySite = new LinkedHashMap<Delay, List<Delay>>();
        for (var delay : failing.delays()) {
            if (delay.position().isPresent() && delay.next().isEmpty()) {
                bySite.computeIfAbsent(DelayIsolation.atEveryVisit(delay, 0), _ -> new ArrayList<>()).add(delay);
            }
        }
        var merged = failing;
        for (var delays : bySite.values()) {
            merged = merge(merged, delays);
        }
        return merged;
    }

    /** If the whole group cannot be merged, its halves are tried. */
    private Trigger merge(Trigger failing, List<Delay> group) {
        if (group.size() < 2 || attempts.isOver()) {
            return failing;
        }
        int half = group.size() / 2;
        return Stream.of(group.getFirst(), group.getLast()).map(kept -> mergedInto(kept, group, failing))
                .filter(attempts::fails).findFirst()
                .orElseGet(() -> merge(merge(failing, group.subList(half, group.size())), group.subList(0, half)));
    }

    private static Trigger mergedInto(Delay kept, List<Delay> group, Trigger failing) {
        var total = new Delay(kept.at(), group.stream().mapToLong(Delay::nanos).sum(), kept.withProcess(), kept.next());
        var merged = new HashSet<>(group);
        return failing
                .withDelays(failing.delays().stream().filter(delay -> delay.equals(kept) || !merged.contains(delay))
                        .map(delay -> delay.equals(kept) ? total : delay).toList());
    }
}
