package dev.detsim.natives;

import static dev.detsim.natives.NativeErrno.fail;
import static dev.detsim.natives.NativeErrno.result;

import java.nio.ByteBuffer;
import jdk.internal.misc.Unsafe;

/** The functions on open files, on the disk of the calling process. */
final class FileFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int EBADF = 9;
    private static final int EINVAL = 22;
    private static final int ENOTTY = 25;
    private static final int ENOSYS = 38;
    private static final int EOPNOTSUPP = 95;
    private static final int PAGE = 4096;
    private static final int MAP_FAILED = -1;
    private static final int PROT_WRITE = 2;
    private static final int MAP_PRIVATE = 2;
    private static final int MAP_FIXED = 0x10;
    private static final int MAP_ANONYMOUS = 0x20;
    private static final int MADV_DONTNEED = 4;
    private static final int O_ACCMODE = 3;
    private static final int O_APPEND = 0x400;
    private static final int O_DIRECT = 0x4000;
    /** Linux sets it for each file of a 64-bit process. */
    private static final int O_LARGEFILE = 0x8000;
    private static final int SECTOR = 512;
    private static final int LAST_ADVICE = 5;
    // Where lseek(2) begins to count.
    private static final int SEEK_SET = 0;
    private static final int SEEK_CUR = 1;
    private static final int SEEK_END = 2;
    // Commands of fcntl(2), and kinds of locks.
    private static final int F_GETFD = 1;
    private static final int F_SETFD = 2;
    private static final int F_GETFL = 3;
    private static final int F_SETFL = 4;
    private static final int F_GETLK = 5;
    private static final int F_SETLK = 6;
    private static final int F_SETLKW = 7;
    private static final int F_SET_RW_HINT = 1036;
    private static final short F_RDLCK = 0;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;

    private FileFunctions() {
    }

    private static DetsimNativeFiles files() {
        return DetsimWorld.current().files().natives();
    }

    static int close(int fd) {
        DetsimWorld.current().files().paths().close(fd);
        return 0;
    }

    static long read(int fd, long to, long count) {
        return pread(fd, to, count, -1);
    }

    static long pread(int fd, long to, long count, long position) {
        if (isMisaligned(fd, to, count, position)) {
            return fail(EINVAL);
        }
        byte[] bytes = new byte[(int) count];
        int n = files().read(fd, ByteBuffer.wrap(bytes), position);
        MemoryFunctions.put(bytes, Math.max(0, n), to);
        return result(n);
    }

    static long write(int fd, long from, long count) {
        if (fd == 1 || fd == 2) {
            StreamFunctions.printToProcess(fd == 1, MemoryFunctions.bytes(from, (int) count));
            return count;
        }
        return pwrite(fd, from, count, -1);
    }

    /** Direct I/O transfers whole sectors, from and to aligned memory. */
    private static boolean isMisaligned(int fd, long address, long count, long position) {
        int flags = files().flags(fd);
        return flags >= 0 && (flags & O_DIRECT) != 0 && count != 0
                && (address | count | (position < 0 ? files().seek(fd, -1) : position)) % SECTOR != 0;
    }

    static long pwrite(int fd, long from, long count, long position) {
        return isMisaligned(fd, from, count, position) ? fail(EINVAL)
                : result(files().write(fd, ByteBuffer.wrap(MemoryFunctions.bytes(from, (int) count)), position));
    }

    /** Parts ({@code struct iovec}) in turn: an address and a length each. */
    static long writev(int fd, long parts, int count) {
        long done = 0;
        for (long part = parts; part < parts + 16L * count; part += 16) {
            long n = write(fd, U.getLong(part), U.getLong(part + Long.BYTES));
            if (n < 0) {
                return done == 0 ? n : done;
            }
            done += n;
        }
        return done;
    }

    static long lseek(int fd, long offset, int whence) {
        DetsimStat stat = new DetsimStat();
        long from = switch (whence) {
            case SEEK_SET -> 0;
            case SEEK_CUR -> files().seek(fd, -1);
            case SEEK_END -> DetsimWorld.current().files().paths().fstat(fd, stat) + stat.size;
            default -> -EINVAL;
        };
        return from < 0 ? result(from) : from + offset < 0 ? fail(EINVAL) : result(files().seek(fd, from + offset));
    }

    static int fsync(int fd) {
        return (int) result(files().sync(fd));
    }

    static int fdatasync(int fd) {
        return fsync(fd);
    }

    static int ftruncate(int fd, long size) {
        return (int) result(files().truncate(fd, size));
    }

    /** Room is made when it is written. */
    static int fallocate(int fd, int mode, long position, long length) {
        return fail(EOPNOTSUPP);
    }

    /** It grows the file, as the C library does on a file system without {@code fallocate}. It returns its error. */
    static int posixFallocate(int fd, long position, long length) {
        int flags = files().flags(fd);
        if (flags >= 0 && (position < 0 || length <= 0)) {
            return EINVAL;
        }
        var stat = new DetsimStat();
        if (flags < 0 || (flags & O_ACCMODE) == 0 || DetsimWorld.current().files().paths().fstat(fd, stat) < 0) {
            return EBADF;
        }
        return stat.size >= position + length ? 0 : -files().truncate(fd, position + length);
    }

    static int posixFadvise(int fd, long position, long length, int advice) {
        return files().flags(fd) < 0 ? EBADF : length < 0 || advice < 0 || advice > LAST_ADVICE ? EINVAL : 0;
    }

    static long readahead(int fd, long position, long count) {
        return files().flags(fd) < 0 ? fail(EBADF) : 0;
    }

    static int syncFileRange(int fd, long position, long length, int flags) {
        return fail(ENOSYS);
    }

    static int ioctl(int fd, long request, long argument) {
        return fail(ENOTTY);
    }

    /** Advice changes no content, except that Linux drops anonymous memory that is not needed. */
    static int madvise(long address, long length, int advice) {
        if (advice == MADV_DONTNEED && !DetsimMappedMemory.contains(address)) {
            U.setMemory(address, length, (byte) 0);
        }
        return 0;
    }

    static int posixMadvise(long address, long length, int advice) {
        return 0;
    }

    static long mmap(long wanted, long length, int protection, int flags, int fd, long position) {
        if ((flags & MAP_FIXED) != 0) {
            return SystemFunctions.unknown("mmap with MAP_FIXED");
        }
        if ((flags & MAP_ANONYMOUS) != 0) {
            return MemoryFunctions.alignedAlloc(PAGE, length);
        }
        long address = files().map(fd, (protection & PROT_WRITE) != 0, (flags & MAP_PRIVATE) != 0, position, length);
        return address < 0 ? fail((int) -address) : address;
    }

    static int munmap(long address, long length) {
        if (!DetsimMappedMemory.contains(address)) {
            return MemoryFunctions.free(address);
        }
        DetsimWorld.current().files().channels().unmap(address, length);
        return 0;
    }

    static long mremap(long address, long length, long wanted, int flags) {
        fail(EINVAL);
        return MAP_FAILED;
    }

    /** Locks, and the flags and hints that make no difference to a simulated disk. */
    static int fcntl(int fd, int command, long argument) {
        return switch (command) {
            case F_SETLK, F_SETLKW -> lock(fd, argument, command == F_SETLKW);
            case F_GETLK -> findLock(fd, argument);
            case F_GETFL ->
                fd >= 0 && fd <= 2 ? 2 : files().flags(fd) < 0 ? fail(EBADF) : files().flags(fd) | O_LARGEFILE;
            case F_GETFD, F_SETFD, F_SET_RW_HINT -> 0;
            case F_SETFL -> setFlags(fd, argument);
            default -> SystemFunctions.unknown("fcntl(" + command + ")");
        };
    }

    private static int setFlags(int fd, long wanted) {
        int flags = files().flags(fd);
        if (flags >= 0 && ((wanted ^ flags) & O_APPEND) != 0) {
            return SystemFunctions.unknown("fcntl(F_SETFL, O_APPEND)");
        }
        return fd >= 0 && fd <= 2 ? 0 : (int) result(files().setDirect(fd, (wanted & O_DIRECT) != 0));
    }

    /** By a {@code struct flock}: type (2 bytes), whence (2), start (8) and length (8), each where it is aligned. */
    private static int lock(int fd, long lock, boolean waits) {
        if (U.getShort(lock + 2) != SEEK_SET) {
            return SystemFunctions.unknown("fcntl with a lock that is relative to a position");
        }
        short type = U.getShort(lock);
        long length = lengthOf(lock);
        return (int) result(type == F_UNLCK ? files().unlock(fd, startOf(lock), length)
                : waits ? files().awaitLock(fd, startOf(lock), length, type == F_RDLCK)
                        : files().lock(fd, startOf(lock), length, type == F_RDLCK));
    }

    /** Whether another process is in the way: what this one has there is no lock, or it would not ask. */
    private static int findLock(int fd, long lock) {
        boolean shared = U.getShort(lock) == F_RDLCK;
        U.putShort(lock, isFree(fd, lock, shared) ? F_UNLCK : isFree(fd, lock, true) ? F_RDLCK : F_WRLCK);
        return 0;
    }

    private static boolean isFree(int fd, long lock, boolean shared) {
        boolean taken = files().lock(fd, startOf(lock), lengthOf(lock), shared) == 0;
        if (taken) {
            files().unlock(fd, startOf(lock), lengthOf(lock));
        }
        return taken;
    }

    private static long startOf(long lock) {
        return U.getLong(lock + 8);
    }

    /** 0 is all that follows. */
    private static long lengthOf(long lock) {
        long length = U.getLong(lock + 16);
        return length == 0 ? Long.MAX_VALUE : length;
    }
}
