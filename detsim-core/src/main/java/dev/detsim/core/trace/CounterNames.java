package dev.detsim.core.trace;

/**
 * The names and name prefixes of detsim's own counters that reports interpret. Programs read these names through {@code RunResult.counters()},
 * so they never change. Reports map them to labels for display.
 */
public final class CounterNames {
    /** Prefix of the number of injected faults of a kind. */
    public static final String INJECTED = "drawn.";
    /** Prefix of the number of injected faults of a kind that were placed by operation. They also count as injected. */
    public static final String EARLY = "early.";
    /** 1 if the run has asked for random faults, and ended before the first one; absent otherwise. */
    public static final String ENDED_BEFORE_FAULTS = "ended before the first fault";
    /** Prefix of the number of times that faults of a kind changed something. */
    public static final String EFFECTIVE = "effective.";
    /** Prefix of a counter whose name lists the requested fault kinds that the nodes or the quorum rule out, with the reasons. */
    public static final String IMPOSSIBLE_FAULTS = "faults that can never strike ";
    /** The milliseconds of the longest partition, pause or downtime; absent unless such faults are enabled and the test body has returned. */
    public static final String LONGEST_OUTAGE = "longest outage in ms";
    /** The milliseconds of the longest steady delay; absent unless such delays are possible and the test body has returned. */
    public static final String LONGEST_DELAY = "longest steady delay in ms";
    /** Prefix of the milliseconds of a timeout that the program has set while there were faults. The counter is 1. */
    public static final String TIMEOUT = "timeout in ms: ";
    /** Prefix of the largest number of fault targets that were down at once. The number of targets follows. */
    public static final String MOST_DOWN = "most nodes down at once, of ";
    /** Prefix of what a run's faults have left out: the name of an {@link Omission}, a space, and what it applies to. */
    public static final String LEFT_OUT = "left out: ";
    /** Prefix of the ID of a test that has failed with the garbage collector, and has a reference to something that its world may keep. */
    public static final String HELD_REFERENT = "reference to a thread or class loader in ";
    /** A condition of the test framework has disabled the test in this run. */
    public static final String DISABLED = "disabled by a condition";
    /** Prefix of the number of times that {@code Detsim.buggify()} returned true at a source location. */
    public static final String BUGGIFY = "buggify ";
    /** Prefix of the number of calls that ran outside the simulation for a reason. */
    public static final String ESCAPES = "escapes: ";
    /** Prefix of a thread that a plain JUnit test left running. */
    public static final String LEAKED_THREAD = "left thread ";
    /** The number of test classes after which Jupiter still had a resource to close. */
    public static final String SHARED_RESOURCES = "classes with shared resources";
    /** Prefix of a sentence that says how a node differs from the container or real server that it stands for. */
    public static final String CONTAINER_NOTICE = "container notice: ";
    /** Prefix of a {@linkplain #warning warning} about something that the run has done. */
    public static final String WARNING = "warning: ";
    /** Prefix of a warning that applies only to a JVM with an optimizing JIT compiler. */
    public static final String COMPILER_WARNING = "compiler warning: ";
    /** The number of nodes that were started in place of containers. */
    public static final String CONTAINERS = "containers";
    /** The number of times that a real thread woke a simulated one. */
    public static final String OUTSIDE_WAKEUPS = "wake-ups from outside";
    /** Prefix of an operation of an {@code ObjectWorkload}; counts its calls that have returned. */
    public static final String WORKLOAD_RETURNS = "workload returns: ";
    /** Prefix of such an operation, a space and the class of an exception; counts the calls that have thrown it. */
    public static final String WORKLOAD_THROWS = "workload throws: ";
    /** Prefix of the name of a custom fault in plans, a space and the class of an exception; counts the actions that have thrown it. */
    public static final String CUSTOM_THROWS = "fault throws: ";
    /** Prefix of a number of bytes; counts the values of a workload up to that size, and above the next smaller one. */
    public static final String VALUE_SIZE = "values of bytes up to ";
    /** Prefix of the recursive method of the run's latest stack overflow. */
    public static final String STACK_OVERFLOW = "stack overflow in ";
    /** The number of accesses and calls that the race detector has seen; absent if it was off, or reads were stale. */
    public static final String DETECTOR_VISITS = "race detector visits";
    /** The number of those that it has recorded. */
    public static final String DETECTOR_RECORDS = "race detector records";
    /** The number of packets sent. */
    public static final String PACKETS = "segments";
    /** The number of bytes that sockets have received. The objects of a mailbox have no size. */
    public static final String NETWORK_BYTES = "bytes";
    /** The number of TCP connections opened. */
    public static final String CONNECTIONS = "connections";
    /** The number of writes to simulated disks. */
    public static final String DISK_WRITES = "disk writes";
    /** The number of bytes written to simulated disks. */
    public static final String DISK_BYTES = "disk bytes";
    /** The number of times that a restarted process read data from before its restart. */
    public static final String DISK_REREADS = "disk rereads";
    /** The milliseconds by which the clock was sped up for busy threads; absent if that is less than one. */
    public static final String SPED_UP_MILLIS = "milliseconds sped up";
    /** The nanoseconds by which the delays that a plan lists have exceeded the limit for a seed's delays; absent if they have not. */
    public static final String EXCESS_DELAY_NANOS = "nanoseconds of excess delay";
    /** The number of episodes that have started. */
    public static final String EPISODES = "episodes";
    /** The number of the episode during which the run ended; absent if it ended outside of episodes. */
    public static final String UNFINISHED_EPISODE = "unfinished episode";

    private CounterNames() {
    }

    /** Returns the counter of a warning. A summary prints the sentence once, with all its subjects in place of {@code %s}. */
    public static String warning(String sentence, String subject) {
        return WARNING + sentence + '\n' + subject;
    }

    /** Does the same for a {@link #COMPILER_WARNING}. */
    public static String compilerWarning(String sentence, String subject) {
        return COMPILER_WARNING + sentence + '\n' + subject;
    }
}
