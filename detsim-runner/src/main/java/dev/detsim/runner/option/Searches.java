package dev.detsim.runner.option;

import dev.detsim.core.trace.Durations;
import java.time.Duration;
import java.util.Optional;

/**
 * The exhaustive searches that a test runs besides its seeds.
 *
 * @param faults     the number of faults in a run, from 0 to 2
 * @param diskStates whether each power failure leaves every disk state, and not a sample
 * @param errorReplies whether the targets also get error replies
 * @param callSites  whether each distinct call stack gets faults
 * @param errorHandling whether the I/O calls of the main code get errors, with oracles in place of the test's verdict
 * @param limit      the maximum number of first faults to try, and about that of second faults
 * @param schedules  the real time for the search of schedules; empty for no such search
 */
public record Searches(int faults, boolean diskStates, boolean errorReplies, boolean callSites, boolean errorHandling,
        int limit,
        Optional<Duration> schedules) {
    /** The form of the text, for messages. */
    public static final String EXPECTED =
            "off, or a comma-separated list of faults, fault-pairs, error-replies, disk-states, call-sites, error-handling, limit:COUNT, schedules and schedules:DURATION";
    private static final int DEFAULT_LIMIT = 10_000;
    /** No search. */
    public static final Searches NONE = new Searches(0, false, false, false, false, DEFAULT_LIMIT, Optional.empty());
    private static final Duration DEFAULT_TIME = Duration.ofSeconds(10);

    /** Parses a value of {@code detsim.enumerate}; empty if it is malformed. */
    public static Optional<Searches> parse(String text) {
        if (text.isBlank() || text.strip().equals("off")) {
            return Optional.of(NONE);
        }
        var searches = Optional.of(NONE);
        for (var word : text.split(",", -1)) {
            searches = searches.flatMap(before -> before.with(word.strip()));
        }
        return searches.filter(all -> all.faults > 0 || all.callSites || all.errorHandling || !text.contains("limit:"));
    }

    private Optional<Searches> with(String word) {
        var value = word.substring(word.indexOf(':') + 1);
        if (word.startsWith("schedules:")) {
            return Durations.parse(value).filter(Duration::isPositive)
                    .map(time -> new Searches(faults, diskStates, errorReplies, callSites, errorHandling, limit,
                            Optional.of(time)));
        }
        if (word.matches("limit:[1-9]\\d{0,8}")) {
            return Optional
                    .of(new Searches(faults, diskStates, errorReplies, callSites, errorHandling,
                            Integer.parseInt(value), schedules));
        }
        return Optional.ofNullable(switch (word) {
            case "faults" ->
                new Searches(Math.max(1, faults), diskStates, errorReplies, callSites, errorHandling, limit, schedules);
            case "fault-pairs" -> new Searches(2, diskStates, errorReplies, callSites, errorHandling, limit, schedules);
            case "error-replies" ->
                new Searches(Math.max(1, faults), diskStates, true, callSites, errorHandling, limit, schedules);
            case "disk-states" -> new Searches(faults, true, errorReplies, callSites, errorHandling, limit, schedules);
            case "call-sites" -> new Searches(faults, diskStates, errorReplies, true, errorHandling, limit, schedules);
            case "error-handling" -> new Searches(faults, diskStates, errorReplies, callSites, true, limit, schedules);
            case "schedules" ->
                new Searches(faults, diskStates, errorReplies, callSites, errorHandling, limit,
                        Optional.of(DEFAULT_TIME));
            default -> null;
        });
    }

    /** Returns whether there is any search but that of error handling, which can span many tests. */
    public boolean hasAny() {
        return hasFaults() || callSites || schedules.isPresent();
    }

    /** Returns whether faults or disk states are enumerated. */
    public boolean hasFaults() {
        return faults > 0 || diskStates;
    }
}
