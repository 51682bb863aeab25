package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.exchange.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * The failures in the report of {@code detsim.prove}, and which of them have been checked. Several JVMs append to one file. Its owner reads
 * it after the last test: the Maven plugin for a whole build, and otherwise the test engine for one JVM.
 */
public record ProofLedger(List<Entry> entries) {
    /** The system property with the path of the file. */
    public static final String PROPERTY = "dev.detsim.launch.proof";

    private static final LedgerFile FILE = new LedgerFile(PROPERTY, "detsim.prove");
    private static final int MOST_LISTED = 10;

    /** What a JVM knows about a failure. */
    public enum State {
        /** Its test is in the JVM's module. */
        PRESENT,
        /** Its test, its module or the whole report does not exist. */
        MISSING,
        /** It belongs to another module of the build. */
        ELSEWHERE,
        /** Its failing runs have been repeated. */
        CHECKED
    }

    /**
     * One fact about a failure.
     *
     * @param advice the probable reason if the failure stays unchecked, and what to do
     */
    public record Entry(State state, String module, String test, String advice) {
        private List<String> key() {
            return List.of(module, test);
        }
    }

    /** Appends entries to the file that the system properties name, and returns whether they name one. */
    public static boolean add(Properties system, List<Entry> entries) {
        return FILE.add(system, entries);
    }

    /** Reads a file and deletes it. A missing file has no entries. */
    public static ProofLedger take(Path file) {
        return parse(FILE.take(file));
    }

    /** Reads the result of {@link #lines}. */
    public static ProofLedger parse(List<String> lines) {
        return new ProofLedger(lines.stream().map(line -> Json.decode(line, Entry.class)).toList());
    }

    /** Returns each entry as a line of text. */
    public List<String> lines() {
        return entries.stream().map(Json::encode).toList();
    }

    /** Returns whether any failure has been checked. */
    public boolean hasChecked() {
        return entries.stream().anyMatch(entry -> entry.state == State.CHECKED);
    }

    /** Returns the entries of the failures that no JVM has checked. */
    public List<Entry> unchecked() {
        var checked = entries.stream().filter(entry -> entry.state == State.CHECKED).map(Entry::key)
                .collect(Collectors.toSet());
        return entries.stream().filter(entry -> !checked.contains(entry.key())).distinct().toList();
    }

    /** Returns the error for a whole build, which must check all failures, or at least one if the user has selected tests or modules. */
    public Optional<String> errorOfBuild(boolean isSelection) {
        var open = unchecked();
        var seenInModule = open.stream().filter(entry -> entry.state != State.ELSEWHERE).map(Entry::key)
                .collect(Collectors.toSet());
        // Each module without simulations lacks a report whose path is relative.
        var due = open.stream().filter(entry -> entry.state != State.ELSEWHERE
                || (!seenInModule.contains(entry.key()) && !(entry.test.isEmpty() && hasChecked()))).toList();
        return hasChecked() && (isSelection || due.isEmpty()) ? Optional.empty() : Optional.of(describe(due));
    }

    /** Returns the message for unchecked failures. */
    public static String describe(List<Entry> unchecked) {
        return "detsim.prove has not verified a fix: expected the tests that failed in its report to run in a simulation."
                + unchecked.stream().limit(MOST_LISTED)
                        .map(entry -> "\n  " + (entry.test.isEmpty() ? "" : entry.test + ": ") + entry.advice)
                        .collect(Collectors.joining())
                + (unchecked.size() > MOST_LISTED ? "\n  and " + (unchecked.size() - MOST_LISTED) + " more" : "");
    }
}
