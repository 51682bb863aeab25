package dev.detsim.runner.run;

import dev.detsim.runner.common.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The real time that one subject gets.
 *
 * @param deadline the end of its checks, given the variety at their start
 * @param variety  how its runs have differed so far, including the first seeds
 * @param byLevel  the end of its checks for each level of that variety; empty if the level does not matter
 */
public record TimeShare(Deadline deadline, Limits limits, FirstSeeds first, Variety variety,
        Map<Variety.Level, Deadline> byLevel) {
    private static final Duration USUAL_REPORT = Duration.ofSeconds(20);

    /**
     * The limits of a budget.
     *
     * @param isSet   whether there is a budget
     * @param overrun gives the latest end of a failure report or of a JVM's start-up that begins now
     * @param startUp the expected time until a new JVM can run seeds
     */
    public record Limits(boolean isSet, Supplier<Deadline> overrun, Duration startUp) {
    }

    /** Returns a share that is not part of a budget. */
    public static TimeShare until(Deadline deadline) {
        return until(deadline, FirstSeeds.NONE, new Variety());
    }

    /** Does the same for a subject whose first seeds have run. */
    public static TimeShare until(Deadline deadline, FirstSeeds first, Variety variety) {
        return new TimeShare(deadline, new Limits(false, () -> Deadline.NONE, Duration.ZERO), first, variety, Map.of());
    }

    /** Returns the share of a search that spans all subjects. */
    public static TimeShare ofAll(Deadline deadline) {
        return new TimeShare(deadline, new Limits(deadline.isSet(), () -> deadline, Duration.ZERO), FirstSeeds.NONE,
                new Variety(), Map.of());
    }

    /** Returns the end of its checks if its variety has this level. */
    public Deadline deadlineAt(Variety.Level level) {
        return byLevel.getOrDefault(level, deadline);
    }

    /** Returns whether it is part of a budget. */
    public boolean isBudgeted() {
        return limits.isSet();
    }

    /** Returns whether a sweep with this deadline has no time for more seeds. After the first seeds, one more batch is always running already. */
    public boolean endsSweep(Deadline ofSweep, Tally soFar) {
        var needed = (first.survey().isPresent() ? first.leastTime() : first.warmTime())
                .multipliedBy(soFar.seeds() > first.runs().size() ? 2 : 1);
        return ofSweep.remaining().compareTo(needed) <= 0 || first.origin() != FirstSeeds.Origin.ALONE;
    }

    /** Returns the time that is set aside for replaying and shrinking a failure, given {@code detsim.explain}. */
    public static Duration ofReport(Duration explain) {
        return Collections.min(List.of(USUAL_REPORT, explain));
    }

    /** Returns whether a sweep that continues after a failure has to leave time for the report. It keeps half of its share if more seeds may add a report. */
    public boolean isReportDue(Duration explain, BooleanSupplier mayReportMore) {
        return limits.overrun().get().remaining().compareTo(ofReport(explain)) < 0
                && (2 * deadline.usedShare() >= 1 || !mayReportMore.getAsBoolean());
    }

    /** Returns whether a new JVM is expected to finish a run of the subject before a deadline. */
    public boolean allowsNewJvm(Deadline before) {
        return before.remaining().compareTo(limits.startUp().plus(first.coldTime())) > 0;
    }
}
