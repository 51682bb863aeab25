package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A regular file. */
public final class RegularFile extends Inode {
    private final Content content;
    private final UnsyncedBytes unsynced;
    private final RecordLocks locks = new RecordLocks();
    private @Nullable Object writer;
    private @Nullable String hostPath;
    private int failures;
    private int calls;
    private @Nullable Runnable rest;

    /** A new, empty file. */
    RegularFile(long number, int permissions, long now, PageStore store) {
        super(number, permissions, now);
        content = new Content(store);
        unsynced = new UnsyncedBytes(content);
    }

    /** A file of the host. */
    RegularFile(long number, int permissions, Content content, String hostPath) {
        super(number, permissions, Overlay.HOST_TIME);
        this.content = content;
        unsynced = new UnsyncedBytes(content);
        this.hostPath = hostPath;
    }

    Content content() {
        return content;
    }

    /** Puts bytes from {@code position} on; the count, 0 at the end, or a negated errno. */
    public int read(long position, ByteBuffer to) {
        return content.read(position, to);
    }

    /** Returns whether the page that contains this position was never written, and so reads as zeros. */
    public boolean isHole(long position) {
        return content.isHole(position);
    }

    /** Returns the number of pages that are not holes. */
    public long usedPages() {
        long end = Math.min(size(), Content.WRITABLE);
        return LongStream.range(0, Math.ceilDiv(end, Content.PAGE)).filter(page -> !isHole(page * Content.PAGE))
                .count();
    }

    /** What has happened to its bytes since they were last durable; they change through this only. */
    UnsyncedBytes unsynced() {
        return unsynced;
    }

    /** The record locks on this file. */
    public RecordLocks locks() {
        return locks;
    }

    /** Whether all its bytes are the host's still. */
    public boolean pristine() {
        return hostPath != null;
    }

    /** Where the host has it, if all its bytes are the host's still; else null. */
    public @Nullable String hostPath() {
        return hostPath;
    }

    /** A call begins to read or write it. */
    public void enter() {
        calls++;
    }

    /** The call has ended. */
    public void leave() {
        calls--;
    }

    /** Whether several calls read or write it at the moment. */
    public boolean isContended() {
        return calls > 1;
    }

    /** A write has copied its first pages; {@code copy} does the rest, before anybody else changes the file. Null if it has ended. */
    public void copying(@Nullable Runnable copy) {
        rest = copy;
    }

    /** Does the rest of such a write. To be called before a look at the end of the file, or a position, for the next one. */
    public void complete() {
        Runnable copy = rest;
        rest = null;
        if (copy != null) {
            copy.run();
        }
    }

    /** How often its bytes could not be written to the disk. */
    int failures() {
        return failures;
    }

    void failed() {
        failures++;
    }

    /** Who wrote last, as given by the caller; null for nobody. */
    public @Nullable Object writer() {
        return writer;
    }

    /** Notes who wrote. */
    public void writtenBy(Object process) {
        writer = process;
    }

    void touched(long now) {
        hostPath = null;
        written(now);
    }

    @Override
    int type() {
        return 0100000;
    }

    @Override
    public long size() {
        return content.size();
    }
}
