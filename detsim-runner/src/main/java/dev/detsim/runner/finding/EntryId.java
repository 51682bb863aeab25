package dev.detsim.runner.finding;

import dev.detsim.runner.sweep.FileNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identifier of a baseline entry: the hash of a failure, followed by what that failure has needed, as in {@code 1f3a-disturbed}. The same
 * failure is worse if it needs less, so an entry does not excuse it then.
 *
 * @param needs words, or the hashes of placed faults; sorted
 * @param logs  the hash of the errors that the servers have logged, for a run with one placed fault
 */
public record EntryId(String failure, List<String> needs, Optional<String> logs) {
    /** The need of a failure that its seed does not have without preemptions, delays and faults. */
    public static final String DISTURBED = "disturbed";
    /** The need of a notice in error handling, which fails a test only under {@code detsim.symptoms=fail}. */
    static final String NOTICE = "notice";
    /** Number of characters of the hash of a need. */
    private static final int SHORT_HASH = 6;

    /** Reads the result of {@link #toString}. Any text is accepted, and matches nothing if it is no identifier. */
    public static EntryId parse(String text) {
        String[] halves = text.split("\\+", 2);
        var words = List.of(halves[0].split("-", -1));
        return new EntryId(words.getFirst(), List.copyOf(words.subList(1, words.size())),
                Stream.of(halves).skip(1).findFirst());
    }

    /** Returns a copy with one need. */
    public EntryId needing(String word) {
        return new EntryId(failure, List.of(word), Optional.empty());
    }

    /** Returns a copy that needs the faults of a case. With several, a server may have logged an error for a harmless one. */
    EntryId after(Triggers triggers, List<String> loggedErrors) {
        return new EntryId(failure,
                Stream.concat(triggers.placed().stream().map(EntryId::shortHash),
                        Stream.of(DISTURBED).filter(_ -> triggers.hasRandom())).sorted().toList(),
                Optional.of(shortHash(loggedErrors.stream().sorted().toList().toString()))
                        .filter(_ -> triggers.placed().size() == 1));
    }

    private static String shortHash(String text) {
        return FileNames.hash(text).substring(0, SHORT_HASH);
    }

    /** Returns whether an entry with this identifier excuses a failure with another one. */
    public boolean covers(EntryId other) {
        return failure.equals(other.failure) && other.needs.containsAll(needs)
                && (logs.isEmpty() || logs.equals(other.logs)
                        || (other.logs.isEmpty() && other.needs.size() > needs.size()));
    }

    @Override
    public String toString() {
        return failure + needs.stream().map("-"::concat).collect(Collectors.joining())
                + logs.map("+"::concat).orElse("");
    }
}
