package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** A page in a byte array. */
final class HeapPage implements Page {
    private final byte[] bytes;

    HeapPage(int size) {
        bytes = new byte[size];
    }

    @Override
    public void read(int offset, int length, ByteBuffer to) {
        to.put(bytes, offset, length);
    }

    @Override
    public void write(int offset, int length, ByteBuffer from) {
        from.get(bytes, offset, length);
    }

    @Override
    public void fill(Consumer<ByteBuffer> source) {
        source.accept(ByteBuffer.wrap(bytes));
    }
}
