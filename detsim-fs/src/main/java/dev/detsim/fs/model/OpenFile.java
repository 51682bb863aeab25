package dev.detsim.fs.model;

import java.nio.ByteBuffer;
import java.util.function.IntUnaryOperator;

/** An open file description: an inode, how it may be used, and a position. It outlives the inode's last name. */
public final class OpenFile {
    private final Disk disk;
    private final Inode inode;
    private int flags;
    private final String name;
    private long position;
    private int heard;

    OpenFile(Disk disk, Inode inode, int flags, String name) {
        this.disk = disk;
        this.inode = inode;
        this.flags = flags;
        this.name = name;
        heard = failures();
    }

    private int failures() {
        return inode instanceof RegularFile file ? file.failures() : 0;
    }

    /** What it was called in its directory when it was opened. */
    public String name() {
        return name;
    }

    /** What is open. */
    public Inode inode() {
        return inode;
    }

    /** Whether each write is to be followed by an fsync. */
    public boolean syncs() {
        return OpenFlags.has(flags, OpenFlags.O_DSYNC);
    }

    /** Returns its flags, without those that only apply to opening it. */
    public int flags() {
        return flags & ~(OpenFlags.O_CREAT | OpenFlags.O_EXCL | OpenFlags.O_TRUNC | OpenFlags.O_CLOEXEC);
    }

    /** Sets or clears {@code O_DIRECT}. */
    public void setDirect(boolean isDirect) {
        flags = isDirect ? flags | OpenFlags.O_DIRECT : flags & ~OpenFlags.O_DIRECT;
    }

    /** Whether it may be read. */
    public boolean readable() {
        return OpenFlags.reads(flags);
    }

    /** The position of the next read or write. */
    public long position() {
        return position;
    }

    /** Moves to {@code to}; the new position. */
    public long seek(long to) {
        if (to < 0) {
            return -Errno.EINVAL;
        }
        position = to;
        return to;
    }

    /** {@code read(2)}: the count, 0 at the end. */
    public int read(ByteBuffer to) {
        int n = read(to, position);
        position += Math.max(0, n);
        return n;
    }

    /** {@code pread(2)}. */
    public int read(ByteBuffer to, long at) {
        if (!readable()) {
            return -Errno.EBADF;
        }
        if (inode instanceof RegularFile file) {
            return file.content().read(at, to);
        }
        return inode instanceof Device device ? device.read(to) : -Errno.EISDIR;
    }

    /** {@code write(2)}: the count. */
    public int write(ByteBuffer from, long now) {
        long at = target(-1);
        int n = writeAt(from, at, now);
        if (n >= 0) {
            position = at + n;
        }
        return n;
    }

    /** Where a write puts its first byte; at the file's own position if {@code at} is -1. */
    public long target(long at) {
        return OpenFlags.has(flags, OpenFlags.O_APPEND) ? inode.size() : at < 0 ? position : at;
    }

    /** {@code pwrite(2)}: with O_APPEND, Linux ignores the position. */
    public int write(ByteBuffer from, long at, long now) {
        return writeAt(from, target(at), now);
    }

    private int writeAt(ByteBuffer from, long at, long now) {
        if (!OpenFlags.writes(flags)) {
            return -Errno.EBADF;
        }
        if (inode instanceof RegularFile file) {
            return disk.apply(new Change.Write(file, at, from), now);
        }
        return inode instanceof Device device ? device.write(from) : -Errno.EBADF;
    }

    /** Takes over what was stored where the file is mapped; the count. */
    public int store(ByteBuffer from, long at, long now) {
        return inode instanceof RegularFile file ? disk.apply(new Change.Store(file, at, from), now) : -Errno.EBADF;
    }

    /** {@code ftruncate(2)}. */
    public int truncate(long size, long now) {
        if (!OpenFlags.writes(flags) || size < 0 || !(inode instanceof RegularFile file)) {
            return -Errno.EINVAL;
        }
        return disk.apply(new Change.Truncate(file, size), now);
    }

    /** Bytes of a regular file that were not forced cannot be written: all who have it open will hear of it, once. */
    public void failBytes(long from, long to) {
        if (inode instanceof RegularFile file) {
            file.failed();
            file.unsynced().lose(from, to);
        }
    }

    /** Whether bytes of the file could not be written since it was opened or last asked: errseq_t of Linux. */
    public boolean hearsOfFailure() {
        boolean news = heard != failures();
        heard = failures();
        return news;
    }

    /** Bytes of a regular file that were not forced count as written, and are not. */
    public void loseBytes(long from, long to) {
        if (inode instanceof RegularFile file) {
            file.unsynced().lose(from, to);
        }
    }

    /** One page of those that were not forced is written in place of another, both chosen by {@code below} a number. */
    public void misdirectPage(long from, long to, IntUnaryOperator below) {
        if (inode instanceof RegularFile file) {
            file.unsynced().misdirect(from, to, below);
        }
    }

    /** One bit of a regular file changes. */
    public void flip(long position, int bit) {
        if (inode instanceof RegularFile file) {
            file.content().flip(position, bit);
        }
    }

    /** {@code fsync(2)}. */
    public int sync() {
        return sync(0, Long.MAX_VALUE);
    }

    /** {@code msync(2)}, or the end of a write that syncs: what was written from {@code from} on, and before {@code to}. */
    public int sync(long from, long to) {
        return disk.sync(inode, from, to);
    }
}
