package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The fields of the program whose writes are recorded, each as {@code com.example.Lease.owner} with the class that declares it.
 *
 * @param told each write of these is an event
 * @param kept of these, the last writes are kept
 * @param traced present if reads and writes are recorded for a report: in the project's own classes, and in these library classes
 * @param value a text that the failure names; each time that the project's own code sends it over TCP is an event
 */
public record Watch(List<String> told, List<String> kept, Optional<List<String>> traced, Optional<String> value) {
    /** No field. */
    public static final Watch NONE = new Watch(List.of(), List.of());

    /** Watches fields, and records no other accesses. */
    public Watch(List<String> told, List<String> kept) {
        this(told, kept, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that also records the accesses of the project's own classes and of these library classes. */
    public Watch tracing(List<String> libraryClasses) {
        return new Watch(told, kept, Optional.of(libraryClasses), value);
    }

    /** Returns a copy that also records where this value is sent. */
    public Watch following(Optional<String> text) {
        return new Watch(told, kept, traced, text);
    }

    /** All of them. */
    public List<String> all() {
        return Stream.concat(told.stream(), kept.stream()).distinct().toList();
    }
}
