package dev.detsim.runner.finding;

import dev.detsim.runner.common.FileNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The identifier of a baseline entry: the hash of a failure, followed by what that failure has needed, as in {@code 1f3a-preemption}. An entry
 * excuses a failure only if that has needed all of it too.
 *
 * @param needs sorted by their words; empty in an entry that excuses its failure in any run
 * @param logs  the hash of the errors that the servers have logged, for a run with one placed fault
 */
public record EntryId(String failure, List<Need> needs, Optional<String> logs) {
    /** Puts the shortest margin first, and an entry without one last. */
    static final Comparator<EntryId> BY_MARGIN = Comparator.comparingLong(
            id -> id.needs.stream().flatMap(need -> need.margin().stream()).findFirst().orElse(Long.MAX_VALUE));
    /** Number of characters of the hash of a need. */
    private static final int SHORT_HASH = 6;

    /** Reads the result of {@link #toString}. Any text is accepted, and matches nothing if it is no identifier. */
    public static EntryId parse(String text) {
        String[] halves = text.split("\\+", 2);
        var words = List.of(halves[0].split("-", -1));
        return new EntryId(words.getFirst(), words.stream().skip(1).map(Need::parse).toList(),
                Stream.of(halves).skip(1).findFirst());
    }

    /** Returns a copy with these needs. */
    public EntryId needing(List<Need> all) {
        return new EntryId(failure, all.stream().sorted(Comparator.comparing(Need::word)).toList(), Optional.empty());
    }

    /** Returns a copy that needs the faults of a case. With several, a server may have logged an error for a harmless one. */
    EntryId after(Triggers triggers, List<String> loggedErrors) {
        var all = Stream.concat(triggers.placed().stream().map(EntryId::shortHash).map(Need::parse),
                Stream.of(Need.DISTURBED).filter(_ -> triggers.hasRandom())).toList();
        return new EntryId(failure, needing(all).needs,
                Optional.of(shortHash(loggedErrors.stream().sorted().toList().toString()))
                        .filter(_ -> triggers.placed().size() == 1));
    }

    private static String shortHash(String text) {
        return FileNames.hash(text).substring(0, SHORT_HASH);
    }

    /** Returns whether it needs a fault that the search by call site has placed. */
    public boolean isPlaced() {
        return needs.stream().anyMatch(Need::isPlaced);
    }

    /** Returns whether an earlier release has printed it for any preemption, delay or fault. */
    boolean isOfAnyDisturbance() {
        return needs.equals(List.of(Need.DISTURBED));
    }

    /** Returns whether an entry with this identifier excuses a failure with another one. */
    public boolean covers(EntryId other) {
        return failure.equals(other.failure)
                && needs.stream().allMatch(need -> other.needs.stream().anyMatch(need::covers))
                && (logs.isEmpty() || logs.equals(other.logs)
                        || (other.logs.isEmpty() && other.needs.size() > needs.size()));
    }

    @Override
    public String toString() {
        return failure + needs.stream().map(need -> "-" + need).collect(Collectors.joining())
                + logs.map("+"::concat).orElse("");
    }
}
