package dev.detsim;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The wishes for a nemesis: which kinds of fault, how often, for how long. Which fault strikes which node, and when, is
 * drawn from the seed. In some seeds, {@link FaultKind#SLOW_LINK} also depends on the program's timeouts and traffic.
 *
 * @param kinds     the kinds that may be drawn; a seed uses a random subset (swarm testing, Groce et al. 2012)
 * @param meanQuiet mean of the quiet window between the end of a fault and the next one
 * @param meanFault mean of a fault's duration
 * @param quorum    how many of the targets must be neither stopped nor cut off at any time, or {@link #MAJORITY}
 * @param longOutages where outages may last much longer than {@code meanFault}
 */
public record Faults(Set<FaultKind> kinds, Duration meanQuiet, Duration meanFault, int quorum,
        LongOutages longOutages) {
    /**
     * The quorum unless another one is set: a majority of the targets, whose number is known once they are named. Of one or two
     * targets, none has to stay up.
     */
    public static final int MAJORITY = Integer.MIN_VALUE;

    /** Where random faults include {@linkplain Faults#withLongOutages long outages}. */
    public enum LongOutages {
        /** Nowhere, because the test has set a pace. */
        NEVER,
        /** Only during a workload whose duration is not set. */
        IN_WORKLOADS,
        /** In any test. */
        ALWAYS
    }

    /** Creates faults without long outages. */
    public Faults(Set<FaultKind> kinds, Duration meanQuiet, Duration meanFault, int quorum) {
        this(kinds, meanQuiet, meanFault, quorum, LongOutages.NEVER);
    }

    /** None of these is null. */
    public Faults {
        requireNonNull(kinds, "the fault kinds are [null]: expected a set, such as EnumSet.allOf(FaultKind.class)");
        requireNonNull(meanQuiet, "the mean gap between faults is [null]: expected a duration");
        requireNonNull(meanFault, "the mean duration of faults is [null]: expected a duration");
        requireNonNull(longOutages, "longOutages is [null]: expected, for example, LongOutages.ALWAYS");
        if (meanQuiet.isNegative() || meanFault.isNegative()) {
            throw new IllegalArgumentException(
                    "the mean duration of faults is [" + meanFault + "] and the mean gap is [" + meanQuiet
                            + "]: expected durations of zero or more");
        }
    }

    /**
     * All built-in kinds but {@link FaultKind#DISK_ERROR}, {@link FaultKind#SLOW_STATEMENT}, {@link FaultKind#ROLLING_RESTART} and
     * {@link FaultKind#ERROR_REPLY}; quiet windows of 400 ms and faults of 600 ms on average; a {@link #MAJORITY} stays up.
     */
    public static Faults swarm() {
        return new Faults(
                new DefaultKinds(EnumSet.complementOf(
                        EnumSet.of(FaultKind.DISK_ERROR, FaultKind.SLOW_STATEMENT, FaultKind.ROLLING_RESTART,
                                FaultKind.ERROR_REPLY, FaultKind.CUSTOM))),
                Duration.ofMillis(400), Duration.ofMillis(600), MAJORITY, LongOutages.IN_WORKLOADS);
    }

    /** The same with these kinds only. */
    public Faults only(FaultKind first, FaultKind... rest) {
        return new Faults(EnumSet.of(first, rest), meanQuiet, meanFault, quorum, longOutages);
    }

    /** The same with these kinds, too. */
    public Faults with(FaultKind first, FaultKind... rest) {
        Set<FaultKind> more = EnumSet.of(first, rest);
        more.addAll(kinds);
        return new Faults(kinds instanceof DefaultKinds ? new DefaultKinds(more) : more, meanQuiet, meanFault, quorum,
                longOutages);
    }

    /** The same without these kinds. Remove {@link FaultKind#DISK_ERROR} to keep a search by call site from adding it. */
    public Faults without(FaultKind first, FaultKind... rest) {
        Set<FaultKind> removed = EnumSet.of(first, rest);
        Set<FaultKind> fewer = EnumSet.complementOf(EnumSet.copyOf(removed));
        fewer.retainAll(kinds);
        boolean isDefault = kinds instanceof DefaultKinds && !removed.contains(FaultKind.DISK_ERROR);
        return new Faults(isDefault ? new DefaultKinds(fewer) : fewer, meanQuiet, meanFault, quorum, longOutages);
    }

    /**
     * Returns whether a search by call site may inject disk errors. It may if they are among the kinds, or if these faults derive from
     * {@link #swarm} without a call of {@link #only} and without the removal of {@link FaultKind#DISK_ERROR}.
     */
    public boolean allowsDiskErrors() {
        return kinds instanceof DefaultKinds || kinds.contains(FaultKind.DISK_ERROR);
    }

    /** The same with another quorum: so many of the targets stay up, from 0 to all. */
    public Faults quorum(int nodes) {
        return new Faults(kinds, meanQuiet, meanFault, nodes, longOutages);
    }

    /** The same with other mean durations of the quiet windows and of the faults. */
    public Faults pace(Duration quiet, Duration fault) {
        return new Faults(kinds, quiet, fault, quorum,
                longOutages == LongOutages.ALWAYS ? longOutages : LongOutages.NEVER);
    }

    /**
     * Returns a copy under which at least half of the seeds also have partitions, pauses and downtimes of up to ten minutes, so that sessions and leases
     * expire. They take at most a third of the test's time limit. A workload has them by default, unless its duration or the {@link #pace} is set.
     */
    public Faults withLongOutages() {
        return new Faults(kinds, meanQuiet, meanFault, quorum, LongOutages.ALWAYS);
    }
}
