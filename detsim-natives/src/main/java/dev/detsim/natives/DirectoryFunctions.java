package dev.detsim.natives;

import static dev.detsim.natives.NativeErrno.result;

import jdk.internal.misc.Unsafe;

/** Directories ({@code DIR *}): a block of memory with a handle and a {@code struct dirent}. */
final class DirectoryFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final int ENTRY = 8;
    private static final int NAME = ENTRY + 19;
    private static final int LONGEST = 256;
    private static final int BLOCK = 4096;

    private DirectoryFunctions() {
    }

    private static DetsimPathCalls paths() {
        return DetsimWorld.current().files().paths();
    }

    static long opendir(long path) {
        int handle = (int) result(paths().opendir(PathFunctions.path(path)));
        if (handle < 0) {
            return 0;
        }
        long directory = MemoryFunctions.malloc(NAME + LONGEST);
        U.putInt(directory, handle);
        return directory;
    }

    static long readdir(long directory) {
        String name = paths().readdir(U.getInt(directory));
        if (name == null) {
            return 0;
        }
        MemoryFunctions.putText(name, directory + NAME, LONGEST);
        return directory + ENTRY;
    }

    static int closedir(long directory) {
        paths().closedir(U.getInt(directory));
        return MemoryFunctions.free(directory);
    }

    static int rename(long from, long to) {
        return (int) result(paths().rename(PathFunctions.path(from), PathFunctions.path(to)));
    }

    static int link(long existing, long path) {
        return (int) result(paths().link(PathFunctions.path(existing), PathFunctions.path(path)));
    }

    /** A {@code struct statvfs}. */
    static int statvfs(long path, long to) {
        long[] sizes = new long[4];
        int error = (int) result(paths().statvfs(PathFunctions.path(path), sizes));
        U.setMemory(to, 112, (byte) 0);
        U.putLong(to, BLOCK);
        U.putLong(to + 8, sizes[0]);
        U.putLong(to + 16, sizes[1]);
        U.putLong(to + 24, sizes[2]);
        U.putLong(to + 32, sizes[3]);
        return error;
    }

    /** A {@code struct statfs} of a file on ext4. */
    static int fstatfs(int fd, long to) {
        U.setMemory(to, 120, (byte) 0);
        U.putLong(to, 0xef53);
        U.putLong(to + 8, BLOCK);
        return 0;
    }

    static long realpath(long path, long to) {
        String[] found = new String[1];
        if (result(paths().realpath(PathFunctions.path(path), found)) < 0) {
            return 0;
        }
        if (to == 0) {
            return MemoryFunctions.copy(found[0]);
        }
        MemoryFunctions.putText(found[0], to, BLOCK);
        return to;
    }
}
