package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a regular file: pages that come into being when they are first written. A page that is not there reads as
 * zeros (a hole), or as the host's file where there is one under it.
 */
final class Content {
    /** A file may be longer than this, but not written beyond it: 64 GiB. */
    static final long WRITABLE = 1L << 36;
    static final int PAGE = Page.SIZE;
    /** Former bytes that were all zeros. */
    static final UnsyncedBytes.Former NOTHING = (_, _) -> {};
    /** How many pages of a host's file are read at once. */
    private static final int READ_AHEAD = 64;
    private final PageStore store;
    private @Nullable Page[] pages = new Page[0];
    private long size;
    private final @Nullable Origin origin;
    /** How much of the host's file still counts: what was cut off does not come back. */
    private long originSize;
    /** What the last page has on the disk behind the end, after a loss of power: it shows if only the length grows. */
    private @Nullable Tail tail;

    private record Tail(long position, byte[] bytes) {
    }

    Content(PageStore store) {
        this(store, null, 0);
    }

    Content(PageStore store, @Nullable Origin origin, long size) {
        this.store = store;
        this.origin = origin;
        this.size = size;
        originSize = size;
    }

    /** Where the bytes come from that nobody wrote. */
    @FunctionalInterface
    interface Origin {
        /** As {@link HostTree#read}. */
        int read(long position, byte[] to, int length);
    }

    long size() {
        return size;
    }

    /** Puts bytes from {@code position} on; the count, 0 at the end. */
    int read(long position, ByteBuffer to) {
        int total = (int) Math.min(to.remaining(), Math.max(0, size - position));
        for (int left = total; left > 0;) {
            int from = (int) (position % PAGE);
            int n = Math.min(left, PAGE - from);
            int error = give((int) (position / PAGE), from, n, to);
            if (error < 0) {
                return left < total ? total - left : error;
            }
            position += n;
            left -= n;
        }
        return total;
    }

    /** Returns whether the page that contains this position was never written, and so reads as zeros. */
    boolean isHole(long position) {
        long page = position >> Integer.numberOfTrailingZeros(PAGE);
        return page * PAGE >= originSize && (page >= pages.length || pages[(int) page] == null);
    }

    private int give(int page, int from, int n, ByteBuffer to) {
        int error = load(page);
        Page bytes = page < pages.length ? pages[page] : null;
        if (error == 0) {
            (bytes == null ? HOLE : bytes).read(from, n, to);
        }
        return error;
    }

    private static final Page HOLE = Page.onHeap(PAGE);

    /** Takes all bytes of {@code from} to {@code position}; the count. */
    int write(long position, ByteBuffer from) {
        int total = from.remaining();
        if (position + total > WRITABLE) {
            return -Errno.EFBIG;
        }
        for (int left = total; left > 0;) {
            int at = (int) (position % PAGE);
            int n = Math.min(left, PAGE - at);
            int error = take((int) (position / PAGE), at, n, from);
            if (error < 0) {
                return left < total ? total - left : error;
            }
            position += n;
            left -= n;
            size = Math.max(size, position);
        }
        return total;
    }

    private int take(int page, int at, int n, ByteBuffer from) {
        int error = load(page);
        if (error == 0) {
            page(page).write(at, n, from);
        }
        return error;
    }

    private Page page(int page) {
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, Math.max(page + 1, pages.length * 2));
        }
        Page bytes = pages[page];
        if (bytes == null) {
            bytes = store.allocate(PAGE);
            pages[page] = bytes;
        }
        return bytes;
    }

    // ---- what can be undone

    /** What a write of {@code length} bytes will replace. */
    UnsyncedBytes.Former former(long position, int length) {
        if (tail == null && (position >= size || (position % PAGE + length <= PAGE && isHole(position)))) {
            return NOTHING;
        }
        var saved = new SavedBytes(this, position, Math.clamp(size - position, 0, length));
        Tail behind = tail;
        return behind == null ? saved : (at, to) -> {
            saved.read(at, to);
            take(behind.bytes, behind.position, at + to.position(), to);
        };
    }

    /** Returns a new page with {@code length} bytes from {@code position} on, and zeros for those behind the end. */
    Page copy(long position, int length) {
        Page copy = store.allocate(length);
        copy.fill(bytes -> read(position, bytes));
        return copy;
    }

    /** Puts the part of {@code bytes} from {@code at} on, if they begin at {@code position}. */
    private static void take(byte[] bytes, long position, long at, ByteBuffer to) {
        int n = (int) Math.min(to.remaining(), position + bytes.length - at);
        if (at >= position && n > 0) {
            to.put(bytes, (int) (at - position), n);
        }
    }

    /** What a cut to {@code newSize} will remove: the pages themselves, but for the one that stays in part. */
    UnsyncedBytes.Former beyond(long newSize) {
        int boundary = (int) Math.min(newSize / PAGE, pages.length);
        load(boundary);
        long start = (long) boundary * PAGE;
        Origin host = origin;
        Content cut = new Content(store, host == null ? null : (at, to, length) -> host.read(start + at, to, length),
                originSize - start);
        cut.size = size - start;
        cut.pages = Arrays.copyOfRange(pages, boundary, (int) Math.min(Math.ceilDiv(size, PAGE), pages.length));
        if (cut.pages.length > 0 && cut.pages[0] != null) {
            cut.pages[0] = copy(start, PAGE);
        }
        return (at, to) -> cut.read(at - start, to);
    }

    /** Changes one bit of a byte that is there. */
    void flip(long position, int bit) {
        if (load((int) (position / PAGE)) == 0) {
            Page page = page((int) (position / PAGE));
            ByteBuffer one = ByteBuffer.allocate(1);
            page.read((int) (position % PAGE), 1, one);
            page.write((int) (position % PAGE), 1, one.put(0, (byte) (one.get(0) ^ 1 << bit)).clear());
        }
    }

    /** Puts bytes back, whatever the length is. */
    void restore(long position, ByteBuffer from) {
        take((int) (position / PAGE), (int) (position % PAGE), from.remaining(), from);
    }

    /** The length after a loss of power, and whether the disk keeps what is behind it in the last page. */
    void end(long newSize, boolean keepsTail) {
        int from = (int) (newSize % PAGE);
        int page = (int) Math.min(newSize / PAGE, pages.length);
        Page last = from > 0 && page < pages.length ? pages[page] : null;
        Tail behind = null;
        if (last != null && keepsTail) {
            behind = new Tail(newSize, new byte[PAGE - from]);
            last.read(from, PAGE - from, ByteBuffer.wrap(behind.bytes));
        }
        size = Math.max(size, newSize);
        truncate(newSize);
        tail = behind;
    }

    /** The last page was written back, with zeros behind the end. */
    void forgetTail() {
        tail = null;
    }

    /** Cuts, or extends by a hole. */
    void truncate(long newSize) {
        tail = null;
        if (newSize < size) {
            int boundary = (int) Math.min(newSize / PAGE, pages.length);
            if (newSize % PAGE != 0) {
                load(boundary);
            }
            if (boundary < pages.length) {
                cut(boundary, (int) (newSize % PAGE));
            }
            originSize = Math.min(originSize, newSize);
        }
        size = newSize;
    }

    private void cut(int boundary, int kept) {
        Page bytes = pages[boundary];
        if (bytes != null && kept > 0) {
            bytes.write(kept, PAGE - kept, ByteBuffer.allocate(PAGE - kept));
        }
        int end = kept == 0 ? boundary : boundary + 1;
        pages = Arrays.copyOf(pages, end);
    }

    /** Brings a page, and the next ones, from the host; 0 or a negated errno. */
    private int load(int page) {
        if (origin == null || (long) page * PAGE >= originSize || page < pages.length && pages[page] != null) {
            return 0;
        }
        byte[] chunk = new byte[(int) Math.min((long) READ_AHEAD * PAGE, originSize - (long) page * PAGE)];
        int n = origin.read((long) page * PAGE, chunk, chunk.length);
        if (n < 0) {
            return n;
        }
        for (int from = 0; from < chunk.length; from += PAGE) {
            keep(page + from / PAGE, chunk, from);
        }
        return 0;
    }

    private void keep(int page, byte[] chunk, int from) {
        if (page >= pages.length || pages[page] == null) {
            int length = Math.min(PAGE, chunk.length - from);
            page(page).write(0, length, ByteBuffer.wrap(chunk, from, length));
        }
    }
}
