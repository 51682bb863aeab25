package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.FileNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of a baseline.
 *
 * @param test a test method, an invocation or a class
 * @param id   the identifier of the one failure that it excuses; empty if it excuses every failure with its symptom
 */
public record BaselineEntry(String test, StatedFailure symptom, Optional<EntryId> id) {
    private static final Pattern SEPARATOR = Pattern.compile("(?<=\\s)::(?=\\s)");
    /** A message can have the same words, so only the end of the line or a comment may follow. */
    private static final Pattern ID = Pattern.compile("(?<=\\s)::\\s++id\\s++([^\\s#]++)\\s*+(?=#|$)");
    private static final Pattern ID_BEFORE_TEXT = Pattern.compile("\\s::\\s++id\\s++[0-9a-f]{12}\\b");
    /** The hash that follows a name which cannot be printed as it is. */
    private static final Pattern NAME_HASH = Pattern.compile("(?<![^ ])@([0-9a-f]{12})$");
    /** A message can have a number sign too, as in {@code order #5}, and can begin with one. */
    private static final Pattern COMMENT = Pattern.compile("(?<=[^\\s:])\\s++#\\s.*");

    /** Parses a line without white space around it; empty if it is malformed. A comment may follow an entry. */
    static Optional<BaselineEntry> parse(String line) {
        var id = ID.matcher(line).results().findFirst();
        String[] parts = SEPARATOR.split(line.substring(0, id.map(MatchResult::start).orElse(line.length())), 2);
        if (parts.length < 2 || (id.isEmpty() && ID_BEFORE_TEXT.matcher(line).find())) {
            return Optional.empty();
        }
        return StatedFailure.read(parts[1].strip()).or(() -> withoutComment(parts[1].strip()))
                .map(symptom -> new BaselineEntry(parts[0].strip(), symptom,
                        id.map(found -> EntryId.parse(found.group(1)))));
    }

    private static Optional<StatedFailure> withoutComment(String symptom) {
        return StatedFailure.read(COMMENT.matcher(symptom).replaceFirst(""));
    }

    /** Returns whether it excuses one of the parts of what its test has thrown. Without an identifier, a comment may be part of the message. */
    public boolean excuses(Throwable thrown, FailurePart part) {
        return id.map(own -> own.covers(part.id()) || part.broaderIds().contains(own.toString()))
                .orElseGet(() -> symptom.matches(thrown)
                        || withoutComment(symptom.toString()).filter(own -> own.matches(thrown)).isPresent());
    }

    /** Returns those of some entries with identifiers that no other one makes unnecessary. */
    public static List<BaselineEntry> broadest(Stream<BaselineEntry> entries) {
        var byFailure = new LinkedHashMap<String, List<BaselineEntry>>();
        entries.sorted(Comparator.comparing(entry -> entry.id.orElseThrow(), EntryId.BY_MARGIN)).forEach(entry -> {
            var id = entry.id.orElseThrow();
            var kept = byFailure.computeIfAbsent(entry.test + " " + id.failure(), _ -> new ArrayList<>());
            if (kept.stream().noneMatch(other -> other.id.orElseThrow().covers(id))) {
                kept.removeIf(other -> id.covers(other.id.orElseThrow()));
                kept.add(entry);
            }
        });
        return byFailure.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the name of a test without its parameters and its invocation. */
    public static String method(String test) {
        return test.replaceFirst("(?s)[(\\[].*", "");
    }

    /** Returns the name of a test as one line can hold it. */
    public static String printable(String test) {
        return test.replaceAll("[\\s\\p{Cntrl}]+", " ").replaceAll(":{2,}", ":").strip();
    }

    /** Returns the method or class that it names. */
    public String method() {
        return method(test);
    }

    /** Returns the hash that identifies its test in place of the name; empty for an ordinary name. */
    public Optional<String> nameHash() {
        return NAME_HASH.matcher(test).results().findFirst().map(found -> found.group(1));
    }

    static String hashOf(String name) {
        return FileNames.hash(printable(name));
    }

    /** Returns whether it names a test. Only an entry without an identifier stands for all invocations of a method. */
    public boolean isFor(String name) {
        return test.equals(printable(name)) || (id.isEmpty() && test.equals(method(name)))
                || nameHash().filter(hash -> hash.equals(hashOf(name))).isPresent();
    }

    /** Returns whether it may name a test of a JSON report. A name with a mask stands for each invocation of its method. */
    public boolean mayBeFor(String reported) {
        return isFor(reported)
                || (reported.contains(Secrets.MASK) && Secrets.matchesBeginning(method(), printable(reported)));
    }

    /**
     * Returns the line to print for an entry with an identifier. It has no secret, and reads back as an entry for the same test and failure.
     * If masking, the console's encoding or the syntax would change the name, the name's hash follows it. The symptom is only a description,
     * and is shortened if it gets in the way.
     */
    public String line() {
        String hash = "@" + hashOf(test);
        String hashed = (Secrets.mask(test).replaceFirst("^#", "_#") + " " + hash).strip();
        var names = test.matches("[ -~]+") && nameHash().isEmpty() ? List.of(test, hashed) : List.of(hashed);
        var symptoms = List.of(symptom, new StatedFailure(symptom.type(), symptom.method(), ""),
                new StatedFailure(symptom.type(), "", ""));
        return names.stream().flatMap(name -> symptoms.stream().map(shown -> new BaselineEntry(name, shown, id)))
                .map(entry -> Secrets.mask(entry.toString())).filter(this::readsBack).findFirst()
                .orElseGet(() -> new BaselineEntry(hash, new StatedFailure("Throwable", "", ""), id).toString());
    }

    private boolean readsBack(String line) {
        return !line.startsWith("#") && line.lines().count() == 1 && parse(Secrets.mask(line).strip())
                .filter(read -> read.id.equals(id) && read.isFor(test)).isPresent();
    }

    @Override
    public String toString() {
        return test + " :: " + symptom + id.map(own -> " :: id " + own).orElse("");
    }
}
