package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A block of at most {@link #SIZE} bytes of a file, which start as zeros. */
public interface Page {
    /** The number of bytes in a whole page. */
    int SIZE = 4096;

    /** Puts {@code length} bytes, starting at {@code offset}, into a buffer. */
    void read(int offset, int length, ByteBuffer to);

    /** Replaces {@code length} bytes, starting at {@code offset}, with the next bytes of a buffer. */
    void write(int offset, int length, ByteBuffer from);

    /** Gives a new page the bytes that {@code source} puts into a buffer of the page's size. */
    void fill(Consumer<ByteBuffer> source);

    /** Returns a new page on the heap. */
    static Page onHeap(int size) {
        return new HeapPage(size);
    }
}
