package dev.detsim.fs.jdk;

import dev.detsim.fs.model.Page;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;

/** A page in a {@link ScratchFile}. */
final class FilePage implements Page {
    private final ScratchFile.Extent extent;
    private final int index;
    /** The bytes from here on are zeros, whatever an earlier page has left in the file. */
    private int filled;

    FilePage(ScratchFile.Extent extent, int index) {
        this.extent = extent;
        this.index = index;
    }

    @Override
    public void read(int offset, int length, ByteBuffer to) {
        int stored = Math.clamp(filled, offset, offset + length);
        extent.transfer(index, offset, stored, false);
        Arrays.fill(extent.bytes(), stored, offset + length, (byte) 0);
        to.put(extent.bytes(), offset, length);
    }

    @Override
    public void write(int offset, int length, ByteBuffer from) {
        int first = Math.min(filled, offset);
        from.get(extent.bytes(), offset, length);
        Arrays.fill(extent.bytes(), first, offset, (byte) 0);
        extent.transfer(index, first, offset + length, true);
        filled = Math.max(filled, offset + length);
    }

    @Override
    public void fill(Consumer<ByteBuffer> source) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE);
        source.accept(bytes);
        write(0, SIZE, bytes.clear());
    }
}
