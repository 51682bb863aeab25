package dev.detsim.core.plan;

/**
 * How often threads are switched that could go on.
 *
 * @param accesses of how many accesses that others can see one is a scheduling point, on average; 0 for each
 * @param starts   of 64 starts of a thread, how many switch; if none does, all threads have started before the first goes on
 * @param others   the same for points that are neither accesses nor starts, nor for a device
 * @param plain    whether accesses to plain memory in the project's own classes count, too
 * @param libraries whether those in libraries count as well; only with {@code plain}
 * @param coarse    whether few accesses are scheduling points once faults have several targets
 * @param throttled whether a node that keeps repeating itself is slowed down once faults have started
 */
public record SwitchRates(int accesses, int starts, int others, boolean plain, boolean libraries, boolean coarse,
        boolean throttled) {
    /** The shares are of so many points. */
    public static final int OF = 64;

    /** Creates rates that do not change when faults start. */
    public SwitchRates(int accesses, int starts, int others, boolean plain, boolean libraries) {
        this(accesses, starts, others, plain, libraries, false, false);
    }

    /** Without plain memory in libraries. */
    public SwitchRates(int accesses, int starts, int others, boolean plain) {
        this(accesses, starts, others, plain, false);
    }

    /** Without plain memory. */
    public SwitchRates(int accesses, int starts, int others) {
        this(accesses, starts, others, false);
    }

    /** Checks the numbers. */
    public SwitchRates {
        if (accesses < 0 || starts < 0 || starts > OF || others < 0 || others > OF) {
            throw new IllegalArgumentException("the switch rates are [" + accesses + ", " + starts + ", " + others
                    + "]: expected 0 or more for accesses, and 0 to " + OF + " for starts and others");
        }
    }

    /** Returns a copy that changes in this way when faults start. */
    public SwitchRates underFaults(boolean isCoarse, boolean isThrottled) {
        return new SwitchRates(accesses, starts, others, plain, libraries, isCoarse, isThrottled);
    }

    /** Returns a copy for a non-preemptive schedule, in which each access is a scheduling point until the run becomes coarse. */
    public SwitchRates withoutPreemptions() {
        return new SwitchRates(0, 0, 0, plain, libraries, coarse, throttled);
    }
}
