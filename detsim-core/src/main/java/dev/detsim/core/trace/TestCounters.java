package dev.detsim.core.trace;

import java.util.List;

/** Keeps the counters of a test apart from detsim's own, on which verdicts and searches depend. */
public final class TestCounters {
    private static final String PREFIX = "test's ";
    /** An entry that ends with a space or a dot is a prefix. */
    private static final List<String> OWN = List.of(CounterNames.INJECTED, CounterNames.EARLY,
            CounterNames.ENDED_BEFORE_FAULTS, CounterNames.EFFECTIVE, CounterNames.IMPOSSIBLE_FAULTS,
            CounterNames.LONGEST_OUTAGE, CounterNames.LONGEST_DELAY, CounterNames.TIMEOUT, CounterNames.MOST_DOWN,
            CounterNames.LEFT_OUT, CounterNames.HELD_REFERENT, CounterNames.DISABLED, CounterNames.BUGGIFY,
            CounterNames.ESCAPES, CounterNames.LEAKED_THREAD, CounterNames.SHARED_RESOURCES,
            CounterNames.CONTAINER_NOTICE, CounterNames.WARNING, CounterNames.COMPILER_WARNING, CounterNames.CONTAINERS,
            CounterNames.OUTSIDE_WAKEUPS, CounterNames.WORKLOAD_RETURNS, CounterNames.WORKLOAD_THROWS,
            CounterNames.CUSTOM_THROWS, CounterNames.VALUE_SIZE,
            CounterNames.STACK_OVERFLOW, CounterNames.DETECTOR_VISITS, CounterNames.DETECTOR_RECORDS,
            CounterNames.PACKETS, CounterNames.NETWORK_BYTES, CounterNames.CONNECTIONS, CounterNames.DISK_WRITES,
            CounterNames.DISK_BYTES, CounterNames.DISK_REREADS, CounterNames.SPED_UP_MILLIS,
            CounterNames.EXCESS_DELAY_NANOS, CounterNames.EPISODES, CounterNames.UNFINISHED_EPISODE,
            ScriptedCounters.CALLS, ScriptedCounters.MET, ScriptedCounters.FUTILE, "always ", "sometimes ",
            "reachable ");

    private TestCounters() {
    }

    /** Returns the name under which a run keeps a counter of its test. */
    public static String nameOf(String counter) {
        for (String own : OWN) {
            if (own.endsWith(" ") || own.endsWith(".") ? counter.startsWith(own) : counter.equals(own)) {
                return PREFIX + counter;
            }
        }
        return counter;
    }
}
