package dev.detsim.core.trace;

import java.io.Serializable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A compact record of the events of a run: the step, thread and kind of each value in the hash, and some bits of the hash after it. Every
 * run keeps one, so that the first difference between two runs can be named even if one of them never happens again.
 *
 * <p>An event takes eight bytes. A run whose events would take more than 64 MB, or a thirty-second of the heap, keeps every second one, then every fourth, and so on.
 * Events are counted from 1.
 */
public final class Outline implements Serializable {
    /** Maximum number of events that a run keeps. */
    private static final int MOST =
            Math.clamp(Long.highestOneBit(Runtime.getRuntime().maxMemory() / 256), 1 << 16, 1 << 23);
    /** The outline of a run of which nothing was recorded. */
    public static final Outline NONE = new Outline();
    private static final long serialVersionUID = 1L;
    private static final int CHUNK_BITS = 10;
    private static final int CHUNK = 1 << CHUNK_BITS;
    // An event, from its low bits up: 16 bits of the hash, 5 of the kind, 14 of the thread number, 29 of the step.
    private static final int KIND = 16;
    private static final int THREAD = 21;
    private static final int STEP = 35;
    private static final int SWITCH_BITS = 1 << 14;
    private static final Kind[] KINDS = Kind.values();

    private final int limit;
    private long[][] chunks = new long[1][];
    private int size;
    private long count;
    /** A power of two. */
    private long every = 1;
    private long place;
    private long last;
    /** The result of {@link #switches} before the events were dropped; null in all but a {@link #summary}. */
    private long @Nullable [] allSwitches;

    Outline() {
        this(MOST);
    }

    /** Creates an outline that keeps fewer than {@code limit} events, a power of two that fills at least two chunks. */
    Outline(int limit) {
        this.limit = limit;
    }

    /**
     * One event.
     *
     * @param step   the step in which it happened
     * @param thread the number of the thread that was chosen for that step
     * @param kind   its kind
     */
    public record Event(long step, long thread, Kind kind) {
    }

    /**
     * The range of events that contains the first difference; a single event unless an outline was thinned.
     *
     * @param from the first event that may differ
     * @param to   the first event that is known to differ
     */
    public record Range(long from, long to) {
    }

    /** Starts the next step. */
    void step(long thread) {
        place = (((place >>> STEP) + 1) << STEP) | bits(thread, 0, STEP - THREAD) << THREAD;
    }

    /** Adds an event, given the hash after it. */
    @SuppressWarnings("EnumOrdinal") // the order of the kinds is fixed, as it is part of the hash
    void add(Kind kind, long hash) {
        last = place | (long) kind.ordinal() << KIND | hash >>> (Long.SIZE - KIND);
        if ((++count & (every - 1)) == 0) {
            keep(last);
        }
    }

    private void keep(long event) {
        if ((size & (CHUNK - 1)) == 0) {
            grow();
        }
        chunks[size >>> CHUNK_BITS][size++ & (CHUNK - 1)] = event;
        if (size == limit) {
            Outline half = thinned(limit / 2);
            chunks = half.chunks;
            size = half.size;
            every = half.every;
        }
    }

    private void grow() {
        int next = size >>> CHUNK_BITS;
        if (next == chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * next);
        }
        chunks[next] = new long[CHUNK];
    }

    /** Returns the number of events that it keeps. */
    public int size() {
        return size;
    }

    /** Returns whether it has every event of a run. */
    public boolean isComplete() {
        return count > 0 && every == 1;
    }

    /** Returns whether nothing was recorded. */
    public boolean isEmpty() {
        return count == 0;
    }

    /** Returns the hash codes of the switches between threads: from which thread to which, after what kind of event, and how early. */
    public BitSet switches() {
        if (allSwitches != null) {
            return BitSet.valueOf(allSwitches);
        }
        var switches = new BitSet(SWITCH_BITS);
        for (int at = 1, seen = 0; at < size; at++) {
            long from = bits(chunks[(at - 1) >>> CHUNK_BITS][(at - 1) & (CHUNK - 1)], KIND, STEP);
            long to = bits(chunks[at >>> CHUNK_BITS][at & (CHUNK - 1)], THREAD, STEP);
            if (from >>> (THREAD - KIND) != to) {
                long key = (from << Integer.SIZE) + (to << Byte.SIZE) + Integer.numberOfLeadingZeros(++seen);
                switches.set((int) ((key * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & (SWITCH_BITS - 1));
            }
        }
        return switches;
    }

    /** Returns a copy that keeps at most {@code most} events, evenly spaced. */
    public Outline thinned(int most) {
        Outline thin = new Outline(limit);
        thin.every = every;
        while (count / thin.every > most) {
            thin.every *= 2;
        }
        for (long index = thin.every; index <= count; index += thin.every) {
            thin.keep(packed(index));
        }
        if (thin.size > 0 && thin.size < CHUNK) {
            thin.chunks[0] = Arrays.copyOf(thin.chunks[0], thin.size);
        }
        thin.count = count;
        thin.last = last;
        thin.allSwitches = allSwitches;
        return thin;
    }

    /** Returns a small copy with the same {@link #switches}. It has all events if there are at most {@code most}, and otherwise none. */
    public Outline summary(int most) {
        Outline small = thinned(count <= most ? most : 0);
        small.allSwitches = count <= most ? null : switches().toLongArray();
        return small;
    }

    /** Returns where this run first differs from another one; empty if it does not. */
    public Optional<Range> difference(Outline other) {
        long stride = Math.max(every, other.every);
        long index = stride;
        while (index <= Math.min(count, other.count) && packed(index) == other.packed(index)) {
            index += stride;
        }
        return index > Math.min(count, other.count) && count == other.count && last == other.last ? Optional.empty()
                : Optional.of(new Range(Math.min(index - stride + 1, Math.max(count, other.count)),
                        Math.min(index, Math.max(count, other.count))));
    }

    /** Returns the event at the end of a {@link Range}; empty if the run had ended before. */
    public Optional<Event> event(long index) {
        if (index > count) {
            return Optional.empty();
        }
        long event = packed(index);
        return Optional
                .of(new Event(event >>> STEP, bits(event, THREAD, STEP), KINDS[(int) bits(event, KIND, THREAD)]));
    }

    private long packed(long index) {
        int at = (int) (index / every - 1);
        return index == count ? last : chunks[at >>> CHUNK_BITS][at & (CHUNK - 1)];
    }

    private static long bits(long value, int from, int to) {
        return (value >>> from) & ((1L << (to - from)) - 1);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Outline outline && difference(outline).isEmpty();
    }

    @Override
    public int hashCode() {
        return Long.hashCode(last);
    }
}
