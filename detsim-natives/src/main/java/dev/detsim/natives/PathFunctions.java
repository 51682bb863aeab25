package dev.detsim.natives;

import static dev.detsim.natives.MemoryFunctions.text;
import static dev.detsim.natives.NativeErrno.fail;
import static dev.detsim.natives.NativeErrno.result;

import java.nio.file.Path;
import jdk.internal.misc.Unsafe;

/** The functions that are given a path, or fill a {@code struct stat}, on the disk of the calling process. */
final class PathFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int ERANGE = 34;
    private static final long SECOND = 1_000_000_000;
    private static final int STAT_BYTES = 144;
    private static final int BLOCK = 4096;

    private PathFunctions() {
    }

    private static DetsimPathCalls paths() {
        return DetsimWorld.current().files().paths();
    }

    static String path(long address) {
        return Path.of(text(address)).toAbsolutePath().toString();
    }

    static int open(long path, int flags, int mode) {
        return (int) result(paths().open(path(path), flags, mode));
    }

    static int access(long path, int mode) {
        return (int) result(paths().access(path(path), mode));
    }

    static int unlink(long path) {
        return (int) result(paths().unlink(path(path)));
    }

    static int mkdir(long path, int mode) {
        return (int) result(paths().mkdir(path(path), mode));
    }

    static int rmdir(long path) {
        return (int) result(paths().rmdir(path(path)));
    }

    static int fchmod(int fd, int mode) {
        return (int) result(paths().fchmod(fd, mode));
    }

    static int fchown(int fd, int user, int group) {
        return (int) result(paths().fchown(fd, user, group));
    }

    /** Takes two {@code struct timeval}, or null for the present. */
    static int utimes(long path, long times) {
        return (int) result(paths().utimens(path(path), true, time(times, 0), time(times, 16)));
    }

    private static long time(long times, int offset) {
        return times == 0 ? DetsimWorld.current().wallClock()
                : U.getLong(times + offset) * SECOND + U.getLong(times + offset + 8) * 1_000;
    }

    static long readlink(long path, long to, long size) {
        String[] target = new String[1];
        long error = result(paths().readlink(path(path), target));
        if (error < 0) {
            return error;
        }
        return MemoryFunctions.putText(target[0], to, size) ? target[0].length() : fail(ERANGE);
    }

    static long getcwd(long to, long size) {
        if (MemoryFunctions.putText(System.getProperty("user.dir"), to, size)) {
            return to;
        }
        fail(ERANGE);
        return 0;
    }

    static int stat(long path, long to) {
        return xstat(0, path, to);
    }

    static int lstat(long path, long to) {
        return lxstat(0, path, to);
    }

    static int fstat(int fd, long to) {
        return fxstat(0, fd, to);
    }

    static int xstat(int version, long path, long to) {
        DetsimStat stat = new DetsimStat();
        return fill(paths().stat(path(path), true, stat), stat, to);
    }

    static int lxstat(int version, long path, long to) {
        DetsimStat stat = new DetsimStat();
        return fill(paths().stat(path(path), false, stat), stat, to);
    }

    static int fxstat(int version, int fd, long to) {
        DetsimStat stat = new DetsimStat();
        return fill(paths().fstat(fd, stat), stat, to);
    }

    /** A {@code struct stat} of x86-64. */
    private static int fill(int result, DetsimStat stat, long to) {
        if (result < 0) {
            return fail(-result);
        }
        U.setMemory(to, STAT_BYTES, (byte) 0);
        U.putLong(to, stat.device);
        U.putLong(to + 8, stat.inode);
        U.putLong(to + 16, stat.links);
        U.putInt(to + 24, stat.mode);
        U.putInt(to + 28, stat.owner);
        U.putInt(to + 32, stat.group);
        U.putLong(to + 48, stat.size);
        U.putLong(to + 56, BLOCK);
        U.putLong(to + 64, (stat.size + 511) / 512);
        putTime(to + 72, stat.accessed);
        putTime(to + 88, stat.modified);
        putTime(to + 104, stat.changed);
        return 0;
    }

    private static void putTime(long to, long nanos) {
        U.putLong(to, nanos / SECOND);
        U.putLong(to + 8, nanos % SECOND);
    }
}
