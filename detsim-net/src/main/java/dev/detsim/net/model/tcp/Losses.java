package dev.detsim.net.model.tcp;

import java.util.TreeSet;

/**
 * Segments of one direction that were lost and have not arrived since. The model knows at once; the sender learns of it when it
 * hears that something has arrived which set out later (RFC 8985), or when its timer runs out.
 */
final class Losses {
    private static final int BEGIN = 0;
    private static final int END = 1;
    private static final int SENT_AT = 2;
    private static final int NEWS = 2;
    /** Nothing that set out later has arrived. */
    private final Fifo silent = new Fifo();
    /** To be sent again, as soon as the sender has heard of so many segments. */
    private final Fifo missed = new Fifo();
    private final TreeSet<Long> gaps = new TreeSet<>();
    /** Spares most connections the cache misses in these three collections. */
    private boolean hasLostAny;

    boolean isEmpty() {
        return !hasLostAny || gaps.isEmpty();
    }

    /** A segment was lost that set out at {@code sentAt}. */
    void add(long begin, long end, long sentAt) {
        hasLostAny = true;
        gaps.add(begin);
        silent.add(begin, end, sentAt, 0);
    }

    /**
     * A segment has arrived, as the {@code landed}th that is no longer under way. Returns how many it shows to be lost, as they set out
     * earlier.
     */
    int arrived(long begin, long end, long sentAt, long landed) {
        if (!hasLostAny) {
            return 0;
        }
        gaps.remove(begin);
        int shown = 0;
        while (!silent.isEmpty() && isEarlier(sentAt, end)) {
            miss(landed + ++shown);
        }
        return shown;
    }

    /** Up to where everything has arrived if something has that ends at {@code reached}. */
    long complete(long reached) {
        return isEmpty() ? reached : Math.min(reached, gaps.first());
    }

    /** The timer has run out: everything is to be sent again. */
    void reveal() {
        while (!silent.isEmpty()) {
            miss(0);
        }
    }

    /** Whether something is to be sent again by a sender that has heard of so many segments. */
    boolean isKnown(long heard) {
        return hasLostAny && !missed.isEmpty() && missed.peek(NEWS) <= heard;
    }

    /** Sends again what was lost first. */
    void repair(long now, Wire wire) {
        long begin = missed.peek(BEGIN);
        long end = missed.peek(END);
        missed.remove();
        wire.send(now, begin, end);
    }

    private boolean isEarlier(long sentAt, long end) {
        long lost = silent.peek(SENT_AT);
        return lost < sentAt || lost == sentAt && silent.peek(END) < end;
    }

    private void miss(long news) {
        missed.add(silent.peek(BEGIN), silent.peek(END), news, 0);
        silent.remove();
    }
}
