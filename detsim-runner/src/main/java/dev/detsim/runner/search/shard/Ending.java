package dev.detsim.runner.search.shard;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the results of a unit say at their end.
 *
 * @param places   where its JVM has seen assertions that add up over seeds, by the names of their counters
 * @param began    when it has begun
 * @param ended    when it has ended
 * @param cpuNanos processor time that it took
 */
record Ending(Map<String, StackTraceElement> places, Instant began, Instant ended, long cpuNanos) {
    private static final String PLACE = "place ";
    private static final String COST = "cost ";
    private static final String TAB = "\t";
    private static final Pattern SEPARATOR = Pattern.compile("\\t|\\R");

    String text() {
        return places.entrySet().stream().filter(place -> !SEPARATOR.matcher(place.getKey()).find())
                .map(place -> PLACE + String.join(TAB, place.getKey(), place.getValue().getClassName(),
                        place.getValue().getMethodName(), String.valueOf(place.getValue().getFileName()),
                        Integer.toString(place.getValue().getLineNumber())) + "\n")
                .collect(Collectors.joining("", "", "%s%s %s %d%n".formatted(COST, began, ended, cpuNanos)));
    }

    /** Reads the lines of a file, of which it is the end. */
    static final class Reader {
        private final Map<String, StackTraceElement> places = new TreeMap<>();
        private String[] cost = {};

        void read(String line) {
            if (line.startsWith(PLACE)) {
                var parts = line.substring(PLACE.length()).split(TAB, -1);
                places.put(parts[0], new StackTraceElement(parts[1], parts[2], parts[3], Integer.parseInt(parts[4])));
            } else if (line.startsWith(COST)) {
                cost = line.substring(COST.length()).split(" ", -1);
            }
        }

        /** What was read; a file that is cut off has none. */
        Ending ending() {
            if (cost.length != 3) {
                throw new IllegalArgumentException("expected a complete file, but its last line is missing");
            }
            return new Ending(places, Instant.parse(cost[0]), Instant.parse(cost[1]), Long.parseLong(cost[2]));
        }
    }
}
