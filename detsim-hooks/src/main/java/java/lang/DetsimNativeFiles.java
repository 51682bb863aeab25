package java.lang;

import java.nio.ByteBuffer;

/**
 * The system calls of C code on open files of a world; those on paths are {@link DetsimPathCalls}. A negative result is a negated
 * {@code errno} of Linux.
 */
public interface DetsimNativeFiles {
    /** {@code pread(2)}, or {@code read(2)} if {@code position} is -1: the count. */
    int read(int fd, ByteBuffer to, long position);

    /** {@code pwrite(2)}, or {@code write(2)} if {@code position} is -1: the count. */
    int write(int fd, ByteBuffer from, long position);

    /** {@code lseek(2)}: the position, which stays if it is to be -1. */
    long seek(int fd, long position);

    /** {@code ftruncate(2)}. */
    int truncate(int fd, long size);

    /** {@code fcntl(2)} with {@code F_GETFL}: the flags with which the file is open. */
    int flags(int fd);

    /** Turns the flag {@code O_DIRECT} of an open file on or off. */
    int setDirect(int fd, boolean isDirect);

    /** {@code fsync(2)}. */
    int sync(int fd);

    /** {@code mmap(2)} of a part: the address. Others do not see the writes to a private one. */
    long map(int fd, boolean writable, boolean isPrivate, long position, long length);

    /** {@code fcntl(2)} with {@code F_SETLK}: takes a record lock. */
    int lock(int fd, long start, long length, boolean shared);

    /** The same with {@code F_SETLKW}, which waits for the lock. */
    int awaitLock(int fd, long start, long length, boolean shared);

    /** The same to give it back. */
    int unlock(int fd, long start, long length);
}
