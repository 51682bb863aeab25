package dev.detsim.suites.libraries;

import dev.detsim.Simulator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.LongStream;

/** Runs each program under so many seeds, and prints how many of them saw the library break its promise, and the first of them. */
public final class BrokenPromises {
    private static final Map<String, Task> ALL = new LinkedHashMap<>();

    static {
        ALL.put("Spring Framework", Promises::subscriberGetsMessages);
        ALL.put("Spring Integration", Promises::poolKeepsItsPlaces);
        ALL.put("Agroal", Promises::connectionComesForWhoWaits);
        ALL.put("Wisp", Promises::hourlyJobWaitsForItsHour);
        ALL.put("ExpiringMap", Promises::entryStaysForItsTime);
        ALL.put("RateLimitJ", Promises::limitHolds);
        ALL.put("Failsafe", Promises::bulkheadKeepsItsPermit);
        ALL.put("EventBus", Promises::stickyEventArrivesOnce);
        ALL.put("Hutool", Promises::cacheGivesTheValueToAll);
    }

    private BrokenPromises() {
    }

    public static void main(String[] arguments) {
        long seeds = Long.parseLong(arguments[0]);
        long mostFailures = arguments.length > 1 ? Long.parseLong(arguments[1]) : seeds;
        ALL.forEach((library, program) -> {
            // A parallel stream would not stop at the limit.
            var all = mostFailures < seeds ? LongStream.range(0, seeds) : LongStream.range(0, seeds).parallel();
            long[] failing = all.filter(seed -> fails(library, program, seed)).limit(mostFailures).toArray();
            System.out.println(
                    "| " + library + " | " + failing.length + " | " + (failing.length == 0 ? "" : failing[0]) + " |");
        });
    }

    private static boolean fails(String library, Task program, long seed) {
        return !Simulator.seed(seed).named(library).result(_ -> program.run()).passed();
    }
}
