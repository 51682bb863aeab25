package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.exchange.Json;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The conditions that {@code detsim.conditions=fail} requires, and the seeds that have met them. The simulations and the plain tests of a
 * test run append to one file, possibly from other JVMs. The test engine reads it after the last test.
 *
 * @param entries one for each condition, the rarest first
 */
public record ConditionLedger(List<Entry> entries) {
    /** The system property with the path of the file. */
    public static final String PROPERTY = "dev.detsim.launch.conditions";

    private static final LedgerFile FILE = new LedgerFile(PROPERTY, "detsim.conditions");

    /**
     * What is known about a condition.
     *
     * @param name  its kind and message, such as {@code sometimes a retry}
     * @param place its file and line; empty if they are unknown
     * @param isMet whether a seed or a search has met it
     */
    public record Entry(String name, String place, boolean isMet, long seeds) {
        private Entry plus(Entry other) {
            return new Entry(name, place.isEmpty() ? other.place : place, isMet || other.isMet, seeds + other.seeds);
        }

        private String text() {
            return "[" + name + "]" + (place.isEmpty() ? "" : " at " + place);
        }

        private String count() {
            return seeds == 1 ? "1 seed" : seeds == 0 && isMet ? "a search" : seeds + " seeds";
        }
    }

    /** Appends entries to the file that the system properties name, and returns whether they name one. */
    public static boolean add(Properties system, List<Entry> entries) {
        return FILE.add(system, entries);
    }

    /** Reads a file and deletes it. */
    public static ConditionLedger take(Path file) {
        var byName = new TreeMap<String, Entry>();
        FILE.take(file).stream().map(line -> Json.decode(line, Entry.class))
                .forEach(entry -> byName.merge(entry.name, entry, Entry::plus));
        return new ConditionLedger(
                byName.values().stream().sorted(Comparator.comparing(Entry::isMet).thenComparingLong(Entry::seeds))
                        .toList());
    }

    /** Returns a line for each condition, with the number of seeds that have met it. */
    public String table() {
        return entries.isEmpty()
                ? "detsim: warning: detsim.conditions has checked nothing, because no sweep has found a call of Detsim.sometimes or reachable"
                : entries.stream().map(entry -> "\n  " + entry.count() + ": " + entry.text())
                        .collect(Collectors.joining("", "detsim: the seeds of all tests that met each condition:", ""));
    }

    /** Returns the error if a condition was never met. */
    public Optional<String> error() {
        var unmet = entries.stream().filter(entry -> !entry.isMet).map(Entry::text).toList();
        return unmet.isEmpty() ? Optional.empty()
                : Optional.of("no test has met " + String.join("; ", unmet)
                        + ". With detsim.conditions=fail, expected each condition to be true in at least one run."
                        + " Run all tests in one JVM, add seeds or faults, or remove the call");
    }
}
