package dev.detsim.runner.baseline;

import dev.detsim.core.plan.StatedFailure;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * One line of a baseline.
 *
 * @param test a test method, an invocation or a class
 * @param id   the identifier of the one failure that it excuses; empty if it excuses every failure with its symptom
 */
public record BaselineEntry(String test, StatedFailure symptom, Optional<String> id) {
    private static final Pattern SEPARATOR = Pattern.compile("(?<=\\s)::(?=\\s)");
    private static final Pattern ID = Pattern.compile("(?<=\\s)::\\s++id\\s++(\\S++)$");

    /** Parses a line without white space around it; empty if it is malformed. */
    static Optional<BaselineEntry> parse(String line) {
        var id = ID.matcher(line).results().findFirst();
        String[] parts = SEPARATOR.split(line.substring(0, id.map(MatchResult::start).orElse(line.length())), 2);
        return parts.length < 2 ? Optional.empty()
                : StatedFailure.read(parts[1].strip())
                        .map(symptom -> new BaselineEntry(parts[0].strip(), symptom, id.map(found -> found.group(1))));
    }

    /** Returns the name of a test without its parameters and its invocation. */
    public static String method(String test) {
        return test.replaceFirst("(?s)[(\\[].*", "");
    }

    /** Returns the name of a test as one line can hold it. */
    public static String printable(String test) {
        return test.replaceAll("[\\s\\p{Cntrl}]+", " ").replace("::", ":").strip();
    }

    /** Returns the method or class that it names. */
    public String method() {
        return method(test);
    }

    /** Returns whether it names a test. Only an entry without an identifier stands for all invocations of a method. */
    public boolean isFor(String name) {
        return test.equals(printable(name)) || (id.isEmpty() && test.equals(method(name)));
    }

    @Override
    public String toString() {
        return test + " :: " + symptom + id.map(" :: id "::concat).orElse("");
    }
}
