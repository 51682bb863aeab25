package dev.detsim.runner.session;

import dev.detsim.runner.option.Searches;
import dev.detsim.runner.phase.Phase;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.TimeShare;
import dev.detsim.runner.sweep.Variety;
import dev.detsim.runner.verdict.Check;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Divides a subject's share of the time among its phases. Time that a phase does not use goes to the next one. */
final class PhaseDeadlines {
    /** Race detection reserves this part of an equal share beyond its expected time, because a sweep can end late. */
    private static final int MARGIN_DIVISOR = 5;

    /** The search by call site runs seeds itself, so later phases reserve only this part of their usual time. */
    private static final int AFTER_CALL_SITES_DIVISOR = 4;

    private final TimeShare time;
    /** A subject with an exhaustive search keeps its weight, whatever its seeds look like. */
    private final boolean hasFixedWeight;
    /** The deadline of the sweep for each level that it has had. */
    private final Map<Variety.Level, Deadline> ofSweep = new EnumMap<>(Variety.Level.class);

    PhaseDeadlines(TimeShare time, Searches searches) {
        this.time = time;
        hasFixedWeight = searches.hasAny() || time.byLevel().isEmpty();
    }

    /** Returns the deadline of a phase that starts now. During a sweep, each new weight gives a new share, which is divided again. */
    Supplier<Deadline> of(Phase phase, List<Phase> later) {
        if (phase.check() == Check.SEEDS && !hasFixedWeight) {
            return () -> ofSweep.computeIfAbsent(time.variety().level(),
                    level -> reserving(time.deadlineAt(level), later, 1));
        }
        // When its weight drops, a sweep may have exceeded the smaller share already. Later phases therefore use the largest one.
        var latest = ofSweep.keySet().stream().map(time::deadlineAt).max(Comparator.comparing(Deadline::remaining));
        var fixed = reserving(latest.orElse(time.deadline()), later,
                phase.check() == Check.CALL_SITES ? AFTER_CALL_SITES_DIVISOR : 1);
        return () -> fixed;
    }

    private Deadline reserving(Deadline deadline, List<Phase> later, int divisor) {
        var left = deadline.remaining();
        if (!left.isPositive()) {
            return deadline;
        }
        var share = deadline.share(1 + later.stream().filter(phase -> !reserve(phase, left).isZero()).count());
        return deadline
                .reserving(later.stream().map(phase -> reserve(phase, share)).reduce(Duration.ZERO, Duration::plus)
                        .dividedBy(divisor));
    }

    /** The first seeds show how much time the advisory race detection needs. */
    private Duration reserve(Phase phase, Duration share) {
        var first = time.first();
        if (phase.check() != Check.RACES || phase.isRequested() || first.runs().isEmpty()) {
            return phase.reserve(share);
        }
        return !time.variety().isConcurrent() ? Duration.ZERO
                : Collections
                        .min(List.of(phase.reserve(share), first.detectorTime().plus(share.dividedBy(MARGIN_DIVISOR))));
    }
}
