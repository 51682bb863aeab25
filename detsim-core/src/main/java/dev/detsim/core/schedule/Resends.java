package dev.detsim.core.schedule;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes a node that keeps sending the same messages to another, such as a leader whose follower rejects each request. Messages alone
 * cannot tell that from a catch-up or a transfer, so all of the following must hold.
 * <ul>
 * <li>Both nodes are <em>durable</em>: they have often changed their disks since the faults started. Progress in memory is invisible.
 * <li>Each message repeats a recent one, except for one short field such as a call ID. An entry has both an index and data.
 * <li>They come much faster than heartbeats.
 * <li>Meanwhile no disk changes, no operation succeeds, and no durable node sends anything new to another.
 * </ul>
 */
final class Resends {
    /** The number of changes by one process after which its node is durable. */
    private static final int DURABLE_AFTER = 32;
    /** The number of recent messages with which a message is compared. */
    private static final int REMEMBERED = 8;
    /** Maximum number of adjacent bytes in which a repetition may differ. */
    private static final int LONGEST_FIELD = 3;
    /** A message with fewer distinct bytes may be a bare index, a length or filler. It counts as new if it differs at all, and never as a repetition. */
    private static final int DISTINCT_BYTES = 8;
    /** One repetition in this many nanoseconds is free. */
    private static final long INTERVAL = 5_000_000;
    /** A link is in a loop once its repetitions are this many nanoseconds ahead of that rate. */
    private static final long BURST = 2_000_000_000;

    private final Set<String> durableNodes = new HashSet<>();
    private final Map<String, Map<String, Link>> links = new HashMap<>();
    /** Changes at each sign of progress. */
    private long epoch;

    /** The traffic from one node to another. */
    private static final class Link {
        private final Deque<byte[]> recent = new ArrayDeque<>();
        /** The epoch in which the following fields are valid. */
        private long epoch;
        private long paidAt;
        private boolean isInLoop;
    }

    /** Notes a sign of progress, which ends all loops. */
    void progressed() {
        epoch++;
    }

    /** Notes that a process has changed its disk. */
    void diskChanged(ProcessState process) {
        progressed();
        if (++process.account.diskChanges == DURABLE_AFTER) {
            durableNodes.add(process.host);
        }
    }

    /** Notes a message that is sent at this virtual time, and returns whether it belongs to a loop. It keeps the array. */
    boolean isInLoop(String sender, String receiver, byte[] message, long now) {
        if (!durableNodes.contains(sender) || !durableNodes.contains(receiver)) {
            return false;
        }
        Link link = links.computeIfAbsent(sender, _ -> new HashMap<>()).computeIfAbsent(receiver, _ -> new Link());
        boolean isVaried = isVaried(message);
        if (!remember(link.recent, message, isVaried ? LONGEST_FIELD : 0)) {
            progressed();
            return false;
        }
        return isVaried && repeats(link, now);
    }

    /** Adds a message in place of the one that it repeats, and returns whether there was one. */
    private static boolean remember(Deque<byte[]> recent, byte[] message, int fieldLength) {
        boolean isKnown = recent.removeIf(earlier -> differInOneField(earlier, message, fieldLength));
        if (recent.size() == REMEMBERED) {
            recent.removeFirst();
        }
        recent.addLast(message);
        return isKnown;
    }

    private static boolean differInOneField(byte[] first, byte[] second, int fieldLength) {
        if (first.length != second.length) {
            return false;
        }
        int start = Arrays.mismatch(first, second);
        int rest = start < 0 ? first.length : Math.min(first.length, start + fieldLength);
        return Arrays.equals(first, rest, first.length, second, rest, second.length);
    }

    private static boolean isVaried(byte[] message) {
        var seen = new BitSet();
        for (int i = 0; i < message.length && seen.cardinality() < DISTINCT_BYTES; i++) {
            seen.set(Byte.toUnsignedInt(message[i]));
        }
        return seen.cardinality() == DISTINCT_BYTES;
    }

    /** A loop remains one when the throttle has slowed it down. */
    private boolean repeats(Link link, long now) {
        boolean continues = link.epoch == epoch;
        link.epoch = epoch;
        link.paidAt = (continues ? Math.max(link.paidAt, now) : now) + INTERVAL;
        link.isInLoop = (continues && link.isInLoop) || link.paidAt - now > BURST;
        return link.isInLoop;
    }
}
