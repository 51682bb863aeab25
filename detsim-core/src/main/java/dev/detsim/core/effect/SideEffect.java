package dev.detsim.core.effect;

import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A change that a server has committed for a client.
 *
 * @param kind     the name under which effects are counted, such as {@code insert into orders}. A plan can hold it
 * @param resource the whole name of the table, topic, key or path
 * @param count    the number of rows or records
 * @param words    the values that are not generated, such as a status
 * @param key      the idempotency key; empty if there is none
 */
public record SideEffect(Type type, String kind, String resource, int count, String words, String key,
        Set<Trait> traits) {
    private static final Pattern TOKEN = Pattern.compile("[\\w-]++");
    private static final Pattern GENERATED = Pattern.compile("(?<![\\w-])(?=[\\w-]*\\d)[\\w-]++");
    private static final Pattern WORD = Pattern.compile("[A-Za-z_-]+");
    private static final Pattern NOT_IN_PLANS = Pattern.compile("[^\\w./:*(){}@-]+");
    private static final Pattern HASH = Pattern.compile(" @\\p{XDigit}{8}$");
    private static final int LONGEST_RESOURCE = 80;

    /** What an effect changes. */
    public enum Type {
        TABLE, KEY, RECORD, REQUEST,
        /** A consumer has committed its position. */
        ACKNOWLEDGEMENT,
        /** A consumer has asked for records. */
        POLL,
        /** A database has answered a commit by discarding its writes, and has reported no error. */
        SILENT_ROLLBACK,
        /** A statement or a protocol that was not understood. */
        UNKNOWN
    }

    /** The properties that can make a difference harmless. */
    public enum Trait {
        /** A repeat does no harm. */
        REPEATABLE,
        /** A loss does no harm, as with a cache. */
        OPTIONAL,
        /** Its values could not be read, so it may differ from an effect that looks the same. */
        UNREADABLE
    }

    /** Returns a single effect without values. {@code action} is a verb such as {@code insert into}, or an HTTP method. */
    public static SideEffect of(Type type, String action, String resource) {
        return new SideEffect(type, (action + " " + label(resource)).strip(), resource, 1, "", "", Set.of());
    }

    /** Returns a resource in characters that a plan can hold. A hash stands for what is cut off, and for other alphabets. */
    private static String label(String resource) {
        String limited = NOT_IN_PLANS.matcher(resource.substring(0, Math.min(resource.length(), LONGEST_RESOURCE)))
                .replaceAll(" ").strip();
        boolean isWhole = resource.length() <= LONGEST_RESOURCE && resource.chars().allMatch(each -> each < 0x80);
        return isWhole ? limited : (limited + " @" + HexFormat.of().toHexDigits(resource.hashCode())).strip();
    }

    /** Returns a placeholder for something that may have changed data. */
    public static SideEffect unknown(String description) {
        return of(Type.UNKNOWN, description, "");
    }

    /** Returns a key or a path in which each part with a digit is an asterisk. */
    public static String withoutIds(String name) {
        return GENERATED.matcher(name).replaceAll(part -> part.group().matches("v\\d") ? "$0" : "*");
    }

    /** Returns a copy with the words of a text. IDs, amounts and timestamps have digits, and are left out. */
    public SideEffect withValues(String text) {
        return new SideEffect(type, kind, resource, count, TOKEN.matcher(text).results().map(MatchResult::group)
                .filter(WORD.asMatchPredicate()).collect(Collectors.joining(" ")), key, traits);
    }

    public SideEffect withKey(String idempotencyKey) {
        return new SideEffect(type, kind, resource, count, words, idempotencyKey, traits);
    }

    public SideEffect times(int rows) {
        return new SideEffect(type, kind, resource, rows, words, key, traits);
    }

    /** Returns a copy that has a trait if a condition holds. */
    public SideEffect withIf(boolean condition, Trait trait) {
        var more = EnumSet.of(trait);
        more.addAll(traits);
        return condition ? new SideEffect(type, kind, resource, count, words, key, more) : this;
    }

    /** Returns whether the effects of some kind change this effect's resource. */
    public boolean hasResourceOf(String otherKind) {
        return otherKind.endsWith(" " + label(resource));
    }

    /** Returns its kind as older plans spell it, which is without a hash. */
    public String olderKind() {
        return HASH.matcher(kind).replaceFirst("");
    }
}
