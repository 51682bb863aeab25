package dev.detsim.fs.jdk;

import dev.detsim.EscapeError;
import dev.detsim.fs.model.Page;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sun.nio.ch.FileChannelImpl;

/**
 * A real temporary file for the pages that do not fit on the heap. It is opened with {@code DELETE_ON_CLOSE}, so the operating system
 * frees it even if the JVM is killed.
 *
 * <p>The file consists of extents, and an extent is reused when all its pages are unreachable. Such pages take little heap, and might
 * never cause a collection. The file therefore requests one before it grows beyond twice the size that was last in use.
 */
final class ScratchFile {
    private static final int EXTENT_PAGES = 64;
    private static final int EXTENT_BYTES = EXTENT_PAGES * Page.SIZE;
    /** Number of extents, 256 MB in all, up to which the file grows without a collection. */
    private static final int FIRST_COLLECTION = 1024;

    private final Quota quota;
    private final Consumer<EscapeError> onFull;
    /** The claim of each extent, in the order of the file. */
    private final List<Reference<Object>> claims = new ArrayList<>(0);
    private final BitSet free = new BitSet(0);
    private int nextCollection = FIRST_COLLECTION;
    private @Nullable Opened opened;

    /** The caller's buffer meets only {@code bytes}, outside real mode, so that hooks see the same calls as for a page on the heap. */
    @SuppressWarnings("ArrayRecordComponent") // It is a shared buffer, and is never compared.
    private record Opened(FileChannel channel, ByteBuffer direct, byte[] bytes) {
    }

    ScratchFile(Quota quota, Consumer<EscapeError> onFull) {
        this.quota = quota;
        this.onFull = onFull;
    }

    /** Returns room for more pages. Call in real mode. */
    Extent newExtent() {
        if (!quota.hasRoom() || (free.isEmpty() && (claims.size() >= nextCollection || size() >= quota.limit()))) {
            collect();
        }
        if (!quota.hasRoom()) {
            throw fail("keeping more than " + (quota.limit() >> 20) + " MB in the files of all running seeds",
                    "raise -Xmx, because the limit is eight times the heap, or pass -Ddetsim.parallel=1");
        }
        int index = free.isEmpty() ? claims.size() : free.nextSetBit(0);
        var extent = new Extent(opened == null ? open() : opened, (long) index * EXTENT_BYTES);
        Reference<Object> claim = quota.claim(extent, EXTENT_BYTES);
        if (index == claims.size()) {
            claims.add(claim);
        } else {
            claims.set(index, claim);
            free.clear(index);
        }
        return extent;
    }

    private void collect() {
        System.gc();
        for (int i = 0; i < claims.size(); i++) {
            free.set(i, claims.get(i).refersTo(null));
        }
        nextCollection = Math.max(FIRST_COLLECTION, 2 * (claims.size() - free.cardinality()));
    }

    private Opened open() {
        try {
            var channel = FileChannel.open(Files.createTempFile("detsim-disk", null), StandardOpenOption.READ,
                    StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            // The program may interrupt its own threads, which would close the channel.
            ((FileChannelImpl) channel).setUninterruptible();
            opened = new Opened(channel, ByteBuffer.allocateDirect(Page.SIZE), new byte[Page.SIZE]);
            return opened;
        } catch (IOException e) {
            throw fail(e);
        }
    }

    private EscapeError fail(IOException cause) {
        return fail("a disk that fits neither in the heap nor in [" + System.getProperty("java.io.tmpdir") + "] ("
                + cause + ")", "set java.io.tmpdir to a writable directory with more free space, or raise -Xmx");
    }

    private EscapeError fail(String what, String instead) {
        var error = new EscapeError(what, instead, false);
        onFull.accept(error);
        return error;
    }

    /** Returns the number of bytes that the file has room for. */
    long size() {
        return (long) claims.size() * EXTENT_BYTES;
    }

    /** Deletes the file. Call in real mode. */
    void close() {
        claims.forEach(Reference::clear);
        try {
            if (opened != null) {
                opened.channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the temporary file of a simulated disk", e);
        }
    }

    /** A part of the file with room for {@link #EXTENT_PAGES} pages. */
    final class Extent {
        private final Opened file;
        private final long start;
        private int used;

        private Extent(Opened file, long start) {
            this.file = file;
            this.start = start;
        }

        boolean isFull() {
            return used == EXTENT_PAGES;
        }

        Page nextPage() {
            return new FilePage(this, used++);
        }

        /** Returns the array through which bytes go to the file and come from it. */
        byte[] bytes() {
            return file.bytes;
        }

        /** Reads a range of a page into the same range of {@link #bytes}, or writes it from there. */
        void transfer(int page, int from, int to, boolean writes) {
            long position = start + (long) page * Page.SIZE;
            DetsimMode.enterReal();
            try {
                ByteBuffer direct = file.direct.limit(to).position(from);
                if (writes) {
                    direct.put(from, file.bytes, from, to - from);
                }
                while (direct.hasRemaining()) {
                    long at = position + direct.position();
                    if ((writes ? file.channel.write(direct, at) : file.channel.read(direct, at)) < 0) {
                        throw new EOFException();
                    }
                }
                if (!writes) {
                    direct.get(from, file.bytes, from, to - from);
                }
            } catch (IOException e) {
                throw fail(e);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }
}
