package dev.detsim.runner.session;

import dev.detsim.runner.phase.Phase;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.TimeShare;
import dev.detsim.runner.sweep.Variety;
import dev.detsim.runner.verdict.Check;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Divides a subject's share of the time among its phases. Time that a phase does not use goes to the next one.
 *
 * @param hasSearches whether the subject has an exhaustive search, which keeps its weight whatever its seeds look like
 */
record PhaseDeadlines(TimeShare time, boolean hasSearches) {
    /** Race detection reserves this part of an equal share beyond its expected time, because a sweep can end late. */
    private static final int MARGIN_DIVISOR = 5;

    /** Returns the deadline of a phase that starts now. During a sweep, each new weight gives a new share, which is divided again. */
    Supplier<Deadline> of(Phase phase, List<Phase> later) {
        if (phase.check() == Check.SEEDS && !hasSearches && !time.byLevel().isEmpty()) {
            var deadlines = new ConcurrentHashMap<Variety.Level, Deadline>();
            return () -> deadlines.computeIfAbsent(time.variety().level(),
                    level -> reserving(time.deadlineAt(level), later));
        }
        // A sweep may have exceeded a smaller share before its weight dropped. That must not cost later phases their time.
        var fixed = reserving(Collections.max(List.of(time.deadline(), time.deadlineAt(time.variety().level())),
                Comparator.comparing(Deadline::remaining)), later);
        return () -> fixed;
    }

    private Deadline reserving(Deadline deadline, List<Phase> later) {
        var left = deadline.remaining();
        if (!left.isPositive()) {
            return deadline;
        }
        var share = deadline.share(1 + later.stream().filter(phase -> !reserve(phase, left).isZero()).count());
        return deadline
                .reserving(later.stream().map(phase -> reserve(phase, share)).reduce(Duration.ZERO, Duration::plus));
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
