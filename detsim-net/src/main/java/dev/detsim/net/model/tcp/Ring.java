package dev.detsim.net.model.tcp;

import dev.detsim.net.model.Tap;

/**
 * The bytes of one direction of a connection between the reader's and the writer's position. They are copied in once and out
 * once: a segment on its way is a pair of positions. Grows on demand, and is small again when all was read; the writer's and the
 * reader's buffer limits bound it.
 */
final class Ring {
    private static final int SMALL = 1024;
    /** What an empty ring may keep: most connections never need more. */
    private static final int KEPT = 128 << 10;
    private byte[] bytes = new byte[SMALL];
    private long head;
    private long tail;

    /** Appends. */
    void put(byte[] from, int offset, int length) {
        ensure((int) (tail - head) + length);
        int start = slot(tail);
        int first = Math.min(length, bytes.length - start);
        System.arraycopy(from, offset, bytes, start, first);
        if (first < length) {
            System.arraycopy(from, offset + first, bytes, 0, length - first);
        }
        tail += length;
    }

    /** Takes from the front; there must be enough. */
    void take(byte[] to, int offset, int length) {
        int start = slot(head);
        int first = Math.min(length, bytes.length - start);
        System.arraycopy(bytes, start, to, offset, first);
        if (first < length) {
            System.arraycopy(bytes, 0, to, offset + first, length - first);
        }
        head += length;
        if (head == tail && bytes.length > KEPT) {
            bytes = new byte[SMALL];
        }
    }

    /** Shows {@code tap} what lies between two positions, in one or two pieces. */
    void show(Tap tap, long from, long to) {
        int start = slot(from);
        int length = (int) (to - from);
        int first = Math.min(length, bytes.length - start);
        tap.bytes(bytes, start, first);
        if (first < length) {
            tap.bytes(bytes, 0, length - first);
        }
    }

    private int slot(long position) {
        return (int) position & (bytes.length - 1);
    }

    private void ensure(int size) {
        if (size > bytes.length) {
            byte[] larger = new byte[Integer.highestOneBit(size - 1) << 1];
            for (long position = head; position < tail;) {
                int start = slot(position);
                // Either ring wraps at a multiple of the smaller one's length.
                int length = (int) Math.min(tail - position, bytes.length - start);
                System.arraycopy(bytes, start, larger, (int) position & (larger.length - 1), length);
                position += length;
            }
            bytes = larger;
        }
    }
}
