package dev.detsim.core.effect;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The bytes of a stream that have arrived, and are not yet parsed. */
public final class ByteQueue {
    private byte[] bytes = new byte[0];
    private int start;
    private int end;

    /** Creates an empty queue. */
    public ByteQueue() {
    }

    /** Appends bytes. */
    public void add(byte[] more) {
        if (end + more.length > bytes.length) {
            bytes = Arrays.copyOfRange(bytes, start, start + 2 * size() + more.length);
            end -= start;
            start = 0;
        }
        System.arraycopy(more, 0, bytes, end, more.length);
        end += more.length;
    }

    /** Returns the number of bytes. */
    public int size() {
        return end - start;
    }

    /** Returns all bytes, without removing them. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, start, size()).slice();
    }

    /** Removes and returns the first bytes. */
    public ByteBuffer take(int length) {
        ByteBuffer taken = view().limit(length);
        start += length;
        return taken;
    }
}
