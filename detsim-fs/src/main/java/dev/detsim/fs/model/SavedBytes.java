package dev.detsim.fs.model;

import java.nio.ByteBuffer;

/** A copy of the bytes that a write replaces, which a power failure may bring back. */
final class SavedBytes implements UnsyncedBytes.Former {
    private final long position;
    private final int length;
    private final Page[] parts;

    /** Copies {@code length} bytes of a file, starting at {@code position}. */
    SavedBytes(Content content, long position, int length) {
        this.position = position;
        this.length = length;
        parts = new Page[Math.ceilDiv(length, Page.SIZE)];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = content.copy(position + (long) i * Page.SIZE, Math.min(Page.SIZE, length - i * Page.SIZE));
        }
    }

    @Override
    public void read(long from, ByteBuffer to) {
        for (long at = from - position; at >= 0 && at < length && to.hasRemaining();) {
            int offset = (int) (at % Page.SIZE);
            int count = (int) Math.min(Math.min(to.remaining(), Page.SIZE - offset), length - at);
            parts[(int) (at / Page.SIZE)].read(offset, count, to);
            at += count;
        }
    }
}
