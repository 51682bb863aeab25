package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.trace.CounterNames;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Turns the numbers of a workload into values of many sizes, and back. A client calls it where it would format and parse a number:
 *
 * <pre>{@code
 * var values = LargeValues.upTo(1_000_000, sim);
 * // in send(message):  queue.send(values.encode(message));
 * // in poll(handler):  handler.accept(values.decode(queue.receive()));
 * }</pre>
 *
 * <p>Each seed has a limit: the largest size, or a common size of buffers and packets. Some values are at or near that limit, a few are anywhere
 * below it, and the rest are only the number. A value depends only on the seed and its number, so a retry sends the same one. Values consist of
 * ASCII letters, digits and hyphens, so each character is one byte. All nodes and threads can share one object.
 *
 * @see KeyValueWorkload#largestValue
 */
public final class LargeValues {
    /** Minimum for the largest size. It leaves room for any number and size at the start of a value. */
    private static final int LEAST = 64;
    /** Maximum for the largest size, because all nodes share one heap. */
    private static final int MOST = 1 << 26;
    /** Lengths of one and two bytes, a TCP segment, a page, the JDK's buffers, a TLS record, a datagram, and larger buffers. */
    private static final int[] LIMITS = {128, 256, 1460, 4096, 8192, 16_384, 32_768, 65_507, 65_536, 1 << 18, 1 << 20,
        1 << 22, 1 << 24};
    /** A value near a limit is shorter by less than 2 to this power, which leaves room for a header, or one byte longer. */
    private static final int MOST_SHORTFALL = 8;
    /** The share of the large values makes the mean size about this many bytes, within the bounds below. Large values make seeds slow. */
    private static final double MEAN_SIZE = 32_768;
    private static final double LEAST_SHARE = 1.0 / 16;
    private static final double MOST_SHARE = 0.5;
    /** In half of the seeds, all numbers up to this one are large, so that an empty system gets a large value first. */
    private static final int FIRST_NUMBERS = 12;
    /** The summary groups the sizes by the powers of this number. */
    private static final int GROUP_FACTOR = 16;
    private static final int QUOTED = 40;
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,19}");

    private final WorldAccess world;
    private final int largest;
    private final long origin;
    private final int limit;
    private final boolean startsLarge;

    private LargeValues(int largest, Sim sim) {
        this.largest = largest;
        world = WorldAccess.of(sim);
        var random = new SplittableRandom(sim.seed()).split();
        origin = random.nextLong();
        int[] lower = IntStream.of(LIMITS).filter(each -> each < largest).toArray();
        limit = lower.length == 0 || random.nextBoolean() ? largest : lower[random.nextInt(lower.length)];
        startsLarge = random.nextBoolean();
    }

    /**
     * Returns the values of the current seed.
     *
     * @param bytes the largest value that the system accepts, from 64 bytes to 64 MiB
     * @param sim the simulation
     * @return the values
     */
    public static LargeValues upTo(int bytes, Sim sim) {
        return new LargeValues(checked(bytes),
                Objects.requireNonNull(sim, "the simulation is [null]: expected the test's Sim"));
    }

    static int checked(int bytes) {
        if (bytes < LEAST || bytes > MOST) {
            throw new IllegalArgumentException("the largest value has [" + bytes + "] bytes: expected " + LEAST + " to "
                    + MOST + ". For a larger limit, configure the system with a smaller one");
        }
        return bytes;
    }

    /**
     * Returns the value for a number.
     *
     * @param number any number
     * @return the number, in some cases followed by the value's size and by random letters
     */
    public String encode(long number) {
        String value = valueOf(number);
        world.count(CounterNames.VALUE_SIZE + group(value.length()));
        return value;
    }

    /**
     * Returns the number of a value.
     *
     * @param value a result of {@link #encode} in this seed
     * @return its number
     * @throws AssertionError if the value was cut short or changed
     */
    public long decode(String value) {
        var start = NUMBER.matcher(Objects.requireNonNull(value, "the value is [null]: expected a result of encode"));
        long number;
        try {
            number = Long.parseLong(start.lookingAt() ? start.group() : "");
        } catch (NumberFormatException e) {
            throw new AssertionError("corrupt value: no client has written " + quoted(value), e);
        }
        String written = valueOf(number);
        if (!written.equals(value)) {
            throw new AssertionError("corrupt value: " + quoted(value) + " differs from the written " + quoted(written)
                    + " at offset " + mismatch(value, written));
        }
        return number;
    }

    /** Returns the value of a number as a history shows it. */
    String label(long number) {
        int size = paddedSize(number, new SplittableRandom(origin + number));
        return number + (size == 0 ? "" : " (" + size + " bytes)");
    }

    /** Returns the value that has a {@link #label}. */
    String ofLabel(String label) {
        return valueOf(Long.parseLong(label.split(" ", 2)[0]));
    }

    private String valueOf(long number) {
        var random = new SplittableRandom(origin + number);
        byte[] bytes = new byte[paddedSize(number, random)];
        if (bytes.length == 0) {
            return Long.toString(number);
        }
        random.nextBytes(bytes);
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) ('a' + (bytes[i] & 0xF));
        }
        byte[] start = (number + "-" + bytes.length + "-").getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(start, 0, bytes, 0, start.length);
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    /** Returns 0 for a value that is only its number. */
    private int paddedSize(long number, SplittableRandom random) {
        boolean isFirst = startsLarge && number >= 0 && number <= FIRST_NUMBERS;
        if (!isFirst && random.nextDouble() >= Math.max(LEAST_SHARE, Math.min(MOST_SHARE, MEAN_SIZE / limit))) {
            return 0;
        }
        int size = switch (random.nextInt(4)) {
            case 0 -> limit;
            case 1 -> limit + 1;
            case 2 -> limit - 1 - random.nextInt(1 << random.nextInt(MOST_SHORTFALL + 1));
            default -> random.nextInt(limit);
        };
        return Math.max(LEAST, Math.min(largest, size));
    }

    /** Returns the upper bound of a size's group. The largest size has a group of its own. */
    private int group(int size) {
        long bound = GROUP_FACTOR;
        while (bound < size) {
            bound *= GROUP_FACTOR;
        }
        return size == largest ? size : (int) Math.min(bound, largest - 1L);
    }

    private static int mismatch(String one, String other) {
        int common = Math.min(one.length(), other.length());
        return IntStream.range(0, common).filter(i -> one.charAt(i) != other.charAt(i)).findFirst().orElse(common);
    }

    private static String quoted(String value) {
        return "[" + (value.length() > QUOTED ? value.substring(0, QUOTED) + "…" : value) + "] of " + value.length()
                + " bytes";
    }
}
