package dev.detsim.runner.common;

import java.util.Locale;

/** Formats figures, the same in every locale. */
public final class Figures {
    private static final double NANOS = 1e9;
    private static final double MEGABYTE = 1e6;

    private Figures() {
    }

    /** {@code 1,000}. */
    public static String count(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /** {@code 1 seed}, {@code 1,000 seeds}. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Does the same for a noun with another plural. */
    public static String count(long number, String singular, String plural) {
        return count(number) + " " + (number == 1 ? singular : plural);
    }

    /** {@code 1.500 s}. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%,.3f s", nanos / NANOS);
    }

    public static String instant(long nanos) {
        return String.format(Locale.ROOT, "%,d.%09d s", nanos / 1_000_000_000, nanos % 1_000_000_000);
    }

    /** How many a second; 0 if no time passed. */
    public static String perSecond(double amount, long nanos) {
        return String.format(Locale.ROOT, "%,.1f", nanos == 0 ? 0 : amount / (nanos / NANOS));
    }

    public static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%,.1f MB", bytes / MEGABYTE);
    }

    public static String hash(long hash) {
        return String.format(Locale.ROOT, "%016x", hash);
    }
}
