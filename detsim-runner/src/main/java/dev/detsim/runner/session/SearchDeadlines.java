package dev.detsim.runner.session;

import dev.detsim.runner.common.Deadline;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.run.TimeShare;
import dev.detsim.runner.run.Variety;
import dev.detsim.runner.search.Search;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Divides a subject's share of the time among its searches. Time that a search does not use goes to the next one. */
final class SearchDeadlines {

    /** If a search runs seeds before the sweep, later searches reserve only this part of their usual time. */
    private static final int AFTER_SEEDS_DIVISOR = 4;

    private final TimeShare time;
    /** A subject with an exhaustive search keeps its weight, whatever its seeds look like. */
    private final boolean hasFixedWeight;
    /** The deadline of the sweep for each level that it has had. */
    private final Map<Variety.Level, Deadline> ofSweep = new EnumMap<>(Variety.Level.class);

    SearchDeadlines(TimeShare time, Searches searches) {
        this.time = time;
        hasFixedWeight = searches.hasAny() || time.byLevel().isEmpty();
    }

    /** Returns the deadline of a search that starts now. During a sweep, each new weight gives a new share, which is divided again. */
    Supplier<Deadline> of(Search search, List<Search> later) {
        if (search.check().isSweep() && !hasFixedWeight) {
            return () -> ofSweep.computeIfAbsent(time.variety().level(),
                    level -> reserving(time.deadlineAt(level), later, 1));
        }
        // When its weight drops, a sweep may have exceeded the smaller share already. Later searches therefore use the largest one.
        var latest = ofSweep.keySet().stream().map(time::deadlineAt).max(Comparator.comparing(Deadline::remaining));
        var fixed = reserving(latest.orElse(time.deadline()), later,
                search.check().has(Check.Trait.RUNS_SEEDS) && !search.check().isSweep() ? AFTER_SEEDS_DIVISOR : 1);
        return () -> fixed;
    }

    private Deadline reserving(Deadline deadline, List<Search> later, int divisor) {
        var left = deadline.remaining();
        if (!left.isPositive()) {
            return deadline;
        }
        var share = deadline.share(1 + later.stream().filter(search -> !search.reserve(left, time).isZero()).count());
        return deadline
                .reserving(
                        later.stream().map(search -> search.reserve(share, time)).reduce(Duration.ZERO, Duration::plus)
                                .dividedBy(divisor));
    }
}
