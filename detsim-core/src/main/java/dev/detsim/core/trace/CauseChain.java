package dev.detsim.core.trace;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Walks from an exception to those behind it, in linear time and without recursion. It can be used while a world runs, because it asks no
 * exception for its hash code, which would change the run. Code that copies a whole exception after its run uses {@link ExceptionGraph}.
 */
public final class CauseChain {
    /** Ends the walk if a {@code getCause} creates a new exception at each call. */
    static final int MOST = 100_000;
    /** Without hash codes, a suppressed exception is compared with this many of the first exceptions, and as many of the latest. */
    private static final int COMPARED = 128;

    private CauseChain() {
    }

    /** Returns an exception followed by its causes; nothing for null. Each appears once, so a cycle ends the walk. */
    public static Stream<Throwable> of(@Nullable Throwable thrown) {
        return first(thrown, MOST);
    }

    /** Returns the first {@code most} exceptions of {@link #of}, in a time that does not depend on the others. */
    public static Stream<Throwable> first(@Nullable Throwable thrown, int most) {
        List<Throwable> reached = new ArrayList<>();
        // A cycle is noticed within three times the number of its distinct exceptions.
        add(thrown, reached, Math.min(3 * most, MOST));
        return reached.stream().limit(most);
    }

    /** Returns the last of an exception's causes, or the exception itself if it has none. */
    public static Throwable root(Throwable thrown) {
        return of(thrown).toList().getLast();
    }

    /**
     * Returns the same as {@link #of}, followed by all exceptions that any of them suppresses, with their causes. Among hundreds of exceptions,
     * one that can be reached in several ways may appear more than once.
     */
    public static Stream<Throwable> withSuppressed(Throwable thrown) {
        List<Throwable> reached = new ArrayList<>();
        add(thrown, reached, MOST);
        for (int i = 0; i < reached.size() && reached.size() < MOST; i++) {
            for (Throwable suppressed : reached.get(i).getSuppressed()) {
                add(suppressed, reached, MOST);
            }
        }
        return reached.stream();
    }

    /** Appends one chain. It finds a cycle with Brent's algorithm: each cause is compared with a checkpoint that moves at each power of two. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    private static void add(@Nullable Throwable thrown, List<Throwable> reached, int most) {
        int start = reached.size();
        int checkpoint = start;
        for (var next = thrown; next != null && reached.size() < most && !isAmong(reached, start, next); next =
                next.getCause()) {
            int length = reached.size() - start;
            boolean isCycle = length > 0 && reached.get(checkpoint) == next;
            reached.add(next);
            if (isCycle) {
                int period = reached.size() - 1 - checkpoint;
                int entry = start;
                while (reached.get(entry) != reached.get(entry + period)) {
                    entry++;
                }
                reached.subList(entry + period, reached.size()).clear();
                return;
            }
            checkpoint = Integer.bitCount(length + 1) == 1 ? start + length : checkpoint;
        }
    }

    /** Returns whether an exception is among the first or the last ones of the first {@code size}. */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    private static boolean isAmong(List<Throwable> reached, int size, Throwable thrown) {
        for (int i = 0; i < Math.min(size, COMPARED); i++) {
            if (reached.get(i) == thrown || reached.get(size - 1 - i) == thrown) {
                return true;
            }
        }
        return false;
    }
}
