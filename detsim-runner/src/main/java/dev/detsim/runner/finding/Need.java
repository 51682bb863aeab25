package dev.detsim.runner.finding;

import dev.detsim.core.plan.FaultEvent;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One condition in the identifier of a baseline entry, such as {@code kill} or {@code delay@4ms}. Users keep identifiers, so the words must not
 * change.
 *
 * @param margin the shortest delay that has caused the failure, in microseconds; empty if the condition has no length
 */
public record Need(String word, Optional<Long> margin) {
    /** The failure needs no preemption, delay or fault. */
    public static final Need UNDISTURBED = of("undisturbed");
    /** It needs none of those either, but other tests have run first. */
    public static final Need ORDER = of("order");
    /** It needs an interleaving of threads, but no time has to pass for it. */
    public static final Need PREEMPTION = of("preemption");
    /** It needs a spurious wakeup. */
    public static final Need WAKEUP = of("wakeup");
    /** It needs a thread to be late. */
    public static final Need DELAY = of("delay");
    /** It needs a state of a disk that a search has chosen. */
    public static final Need DISK_STATE = of("disk_state");
    /**
     * Beside kinds of faults: it needs the schedule of its run too. Any change of the run can hide such a failure, so one bug may need
     * entries for several kinds.
     */
    public static final Need FRAGILE = of("fragile");
    /** Its run did not repeat, as that of a stale read does not without the race detector. */
    public static final Need UNKNOWN = of("unknown");
    /** Beside placed faults, the random faults of a seed. Alone, it is from an earlier release, and stands for any preemption, delay or fault. */
    static final Need DISTURBED = of("disturbed");
    /** It is a notice in error handling, which fails a test only under {@code detsim.symptoms=fail}. */
    static final Need NOTICE = of("notice");

    /** A margin that is this many times as short is another one. Estimates of one margin vary less between seeds and edits. */
    private static final int MARGIN_TOLERANCE = 8;
    private static final int MICROS_PER_MILLI = 1_000;
    private static final Pattern WITH_MARGIN = Pattern.compile("(\\w++)@(\\d{1,12}+)([mu])s");
    private static final Pattern PLACED = Pattern.compile("[0-9a-f]{6}");

    private static Need of(String word) {
        return new Need(word, Optional.empty());
    }

    /** Returns the need of a kind of fault. */
    public static Need of(FaultEvent fault) {
        return of(fault.steady().isPresent() ? "steady_delay" : fault.name().replaceAll("\\W", "_"));
    }

    /** Reads the result of {@link #toString}. Any text is accepted. */
    static Need parse(String text) {
        var parts = WITH_MARGIN.matcher(text);
        return !parts.matches() ? of(text) : of(parts.group(1))
                .lasting(Long.parseLong(parts.group(2)) * (parts.group(3).equals("m") ? MICROS_PER_MILLI : 1));
    }

    /** Returns a copy with a margin. */
    public Need lasting(long micros) {
        return new Need(word, Optional.of(micros));
    }

    /** Returns whether it is the hash of a fault that the search by call site has placed. */
    boolean isPlaced() {
        return PLACED.matcher(word).matches();
    }

    /** Returns whether an entry with this need excuses a failure with another. A failure that occurs anyway also occurs after other tests. */
    boolean covers(Need other) {
        if (equals(DISTURBED)) {
            return !other.isPlaced() && !other.equals(UNDISTURBED) && !other.equals(ORDER) && !other.equals(NOTICE);
        } else if (equals(UNDISTURBED) && other.equals(ORDER)) {
            return true;
        }
        return word.equals(other.word) && (margin.isEmpty() || other.margin.isEmpty()
                || other.margin.get() * MARGIN_TOLERANCE > margin.get());
    }

    @Override
    public String toString() {
        long micros = margin.orElse(0L);
        return margin.isEmpty() ? word
                : word + "@" + (micros % MICROS_PER_MILLI == 0 ? micros / MICROS_PER_MILLI + "ms" : micros + "us");
    }
}
