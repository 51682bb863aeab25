package dev.detsim.core.time;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** The date and time at which a world begins, and whether the program has asked for it: else another date is the same run. */
public final class StartDate {
    /** That of worlds whose plan names none. */
    public static final Instant DEFAULT = Instant.parse("2025-01-01T00:00:00Z");
    /** What {@link #parse} expects, for messages. */
    public static final String EXPECTED =
            "a date from 1970 to 2199, such as 2028-02-29, or a date and time, such as 2028-02-29T23:59:50Z";
    private static final Instant END = Instant.parse("2200-01-01T00:00:00Z");
    private final long nanos;
    private final Runnable onAsked;
    private boolean asked;

    /** The date at which a world begins that {@link #parse} would accept. The action runs whenever the program sees a date. */
    public StartDate(Instant date, Runnable onAsked) {
        this.onAsked = onAsked;
        nanos = TimeUnit.SECONDS.toNanos(date.getEpochSecond()) + date.getNano();
    }

    /** Nanoseconds since 1970, so long after the start. */
    public long at(long sinceStart) {
        return nanos + sinceStart;
    }

    /** The program sees what {@link #at} has given. */
    public void ask() {
        asked = true;
        onAsked.run();
    }

    /** The program sees the time of a file: one that is older than the world shows nothing of its date. */
    public void show(long time) {
        if (time >= nanos) {
            ask();
        }
    }

    /** Whether the program has seen a date. */
    public boolean isAsked() {
        return asked;
    }

    /** The date that a text means; midnight is that of UTC. Empty if it is none, or too far away for a clock of nanoseconds. */
    public static Optional<Instant> parse(String text) {
        return Stream.<Function<String, Instant>>of(
                date -> LocalDate.parse(date).atStartOfDay(ZoneOffset.UTC).toInstant(),
                time -> OffsetDateTime.parse(time).toInstant())
                .flatMap(form -> parsed(text, form).stream())
                .filter(date -> !date.isBefore(Instant.EPOCH) && date.isBefore(END)).findFirst();
    }

    private static Optional<Instant> parsed(String text, Function<String, Instant> form) {
        try {
            return Optional.of(form.apply(text));
        } catch (DateTimeException another) {
            return Optional.empty();
        }
    }
}
