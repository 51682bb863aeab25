package dev.detsim.runner.jvm.launch;

import java.time.Instant;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * The two inputs of a sweep that neither the test nor an option fixes. They are chosen once in each build, so that a build tool's rerun
 * of a failed test runs the same seeds on the same dates.
 *
 * @param base the first seed if {@code detsim.base} is {@code random}
 * @param time the time around which simulated clocks start, in whole seconds
 */
public record BuildStart(long base, Instant time) {
    /** The system property by which a child JVM gets the values of its parent, which outlives a crash of the child. */
    static final String PROPERTY = "dev.detsim.build";
    private static final long BASES = 1L << 40;

    /** Returns the values of the running build. */
    public static BuildStart current() {
        var parts = text().split("@");
        return new BuildStart(Long.parseLong(parts[0]), Instant.ofEpochSecond(Long.parseLong(parts[1])));
    }

    static String text() {
        return Objects.requireNonNullElseGet(System.getProperty(PROPERTY), () -> propose(Instant.now()));
    }

    /** Chooses this time, unless the build has its values already, and returns the {@link #text}. */
    static String propose(Instant time) {
        return BuildMemory.update(PROPERTY,
                text -> text.isEmpty() ? new SplittableRandom().nextLong(BASES) + "@" + time.getEpochSecond() : text);
    }
}
