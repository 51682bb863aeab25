package dev.detsim.fs.jdk;

import dev.detsim.DiskError;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.fs.jdk.DiskEffects.Unlock;
import dev.detsim.fs.model.Descriptors;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.OpenFlags;
import dev.detsim.fs.model.Opened;
import dev.detsim.fs.model.RegularFile;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** What the processes of one world have open on their disks: the system calls on descriptors of files, and record locks. */
final class OpenFiles {
    private final HostDisks disks;
    private final DiskEffects effects;
    private final LockWaits lockers;
    private final Descriptors<OpenBy<OpenFile>> files;
    private final MappedFiles mapped;
    private final Forces forces;
    private final Writes writes;
    private final Rereads rereads = new Rereads();

    /** {@code lockers} wait for locks; {@code files} gives numbers to what is open. */
    OpenFiles(HostDisks disks, DiskEffects effects, WaitQueue lockers, Descriptors<OpenBy<OpenFile>> files) {
        this.disks = disks;
        this.effects = effects;
        this.lockers = new LockWaits(lockers);
        this.files = files;
        mapped = new MappedFiles(disks, effects);
        forces = new Forces(disks, effects, mapped);
        writes = new Writes(disks, effects, mapped, forces);
    }

    /** Those that are mapped. */
    MappedFiles mapped() {
        return mapped;
    }

    @Nullable
    OpenFile get(int fd) {
        OpenBy<OpenFile> open = files.get(fd);
        return open == null ? null : open.what();
    }

    // ---- opening and closing

    /** {@code open(2)}: a descriptor, or a negated errno. */
    int open(String path, int flags, int mode) {
        int error = effects.open(path, flags);
        if (error != 0) {
            return error;
        }
        if (!disks.process().files().hasRoom()) {
            return -Errno.EMFILE;
        }
        if ((flags & OpenFlags.O_TRUNC) == 0) {
            effects.opening(path, flags);
        }
        Opened opened = disks.current().open(path, flags, mode, disks.now());
        OpenFile file = opened.file();
        if (file == null) {
            return opened.error();
        }
        if ((opened.created() || (flags & OpenFlags.O_TRUNC) != 0) && file.inode() instanceof RegularFile regular) {
            regular.writtenBy(disks.process());
            effects.changed(opened.created() ? "create" : "truncate", path, file);
        }
        if (rereads.isFirst(file, disks.process())) {
            effects.reread();
        }
        if (file.readable() && file.inode() instanceof RegularFile regular
                && DetsimSettingsFiles.isSettingsFile(path)) {
            learnSecrets(path, regular);
        }
        return add(file);
    }

    /** Lets outputs mask the secrets of a settings file. This read is no operation of the program, so it has no effect on the run. */
    private static void learnSecrets(String path, RegularFile file) {
        RealMode.run(() -> {
            var content = ByteBuffer.allocate((int) Math.min(file.size(), DetsimSettingsFiles.MOST_BYTES));
            if (file.read(0, content) > 0) {
                Secrets.learnFile(path, content.array(), false);
            }
        });
    }

    private int add(OpenFile file) {
        Inode inode = file.inode();
        int fd = files
                .add(OpenBy.open(file, disks.process(), _ -> inode.path() + (inode.links() > 0 ? "" : " (deleted)")));
        disks.faults().opened(fd, file);
        return fd;
    }

    /** {@code dup(2)}: another descriptor, or a negated errno. */
    int dup(int fd) {
        OpenFile file = get(fd);
        return file == null ? -Errno.EBADF : disks.process().files().hasRoom() ? add(file) : -Errno.EMFILE;
    }

    /** As Linux: with any descriptor of a file, a process gives back all its record locks on that file. */
    void close(int fd) {
        OpenBy<OpenFile> open = files.remove(fd);
        if (open != null) {
            open.close();
            disks.faults().closed(fd);
            closed(open, Unlock.CLOSED);
        }
    }

    /** The JDK gives back the locks of a channel before it closes that: what is left was taken through another one. */
    private void closed(OpenBy<OpenFile> open, Unlock cause) {
        if (open.what().inode() instanceof RegularFile file && file.locks().releaseAll(open.process())) {
            effects.unlocked(open.what(), open.process(), cause);
            lockers.released();
        }
    }

    void processEnded(Owner process) {
        mapped.processEnded(process);
        files.removeIf(open -> open.process() == process)
                .forEach(open -> closed(open, Unlock.PROCESS_ENDED));
    }

    // ---- bytes

    /** The file, with what was stored into it where it is mapped. */
    private @Nullable OpenFile settled(int fd) {
        OpenFile file = get(fd);
        if (file != null) {
            mapped.settle(file.inode());
        }
        return file;
    }

    /** The count, 0 at the end, or a negated errno; at the file's own position if {@code position} is -1. */
    int read(int fd, ByteBuffer to, long position) {
        OpenFile file = settled(fd);
        if (file != null && file.inode() instanceof RegularFile read && !read.pristine()
                && !DetsimLoaderCall.isActive()) {
            read.enter();
            try {
                return readShared(fd, file, to, position);
            } finally {
                read.leave();
            }
        }
        if (file != null && file.inode() instanceof RegularFile && disks.faults().failsUnchangedFiles()
                && disks.faults().errorOf(SystemCall.READ, file) != 0) {
            return -Errno.EIO;
        }
        return read(file, to, position);
    }

    private int readShared(int fd, OpenFile file, ByteBuffer to, long position) {
        effects.point("read", file);
        effects.reading(file);
        if (disks.faults().strike(DiskError.READ, file) || disks.faults().errorOf(SystemCall.READ, file) != 0) {
            return -Errno.EIO;
        }
        OpenFile open = settled(fd);
        rot(open, to, position);
        int n = read(open, to, position);
        if (n >= 0) {
            disks.looked(file);
        }
        return n;
    }

    private int read(@Nullable OpenFile file, ByteBuffer to, long position) {
        int count = file == null ? -Errno.EBADF : position < 0 ? file.read(to) : file.read(to, position);
        if (file != null && count == 0) {
            disks.faults().meetsEnd(file);
        }
        return count;
    }

    private void rot(@Nullable OpenFile file, ByteBuffer to, long position) {
        if (file != null && disks.faults().strike(DiskError.BIT_ROT, file)) {
            long from = position < 0 ? file.position() : position;
            int length = Math.clamp(file.inode().size() - from, 0, to.remaining());
            if (length > 0) {
                file.flip(from + disks.faults().drawPlace(length), disks.faults().drawPlace(Byte.SIZE));
            }
        }
    }

    /** The count or a negated errno; at the file's own position if {@code position} is -1. */
    int write(int fd, ByteBuffer from, long position) {
        OpenFile file = get(fd);
        if (file == null || !(file.inode() instanceof RegularFile written)) {
            effects.point("write", file);
            return write(get(fd), from, position);
        }
        written.enter();
        try {
            effects.pointBeforeWrite(file, file.target(position) + from.remaining() > written.size());
            return settled(fd) == null ? -Errno.EBADF : writes.write(file, written, from, position);
        } finally {
            written.leave();
        }
    }

    private int write(@Nullable OpenFile device, ByteBuffer from, long position) {
        return device == null ? -Errno.EBADF
                : position < 0 ? device.write(from, disks.now()) : device.write(from, position, disks.now());
    }

    /** {@code ftruncate(2)}. */
    int truncate(int fd, long size) {
        effects.point("truncate", get(fd));
        OpenFile file = settled(fd);
        if (file != null && disks.faults().errorOf(SystemCall.TRUNCATE, file) != 0) {
            return -Errno.EIO;
        }
        long before = file == null ? 0 : file.inode().size();
        int result = file == null ? -Errno.EBADF : file.truncate(size, disks.now());
        if (result == 0 && file != null && file.inode() instanceof RegularFile cut) {
            cut.writtenBy(disks.process());
            effects.changed("truncate to " + size, file.name(), file);
            mapped.changed(file, size, before);
        }
        return result;
    }

    /** {@code fsync(2)}, of a directory as well. */
    int sync(int fd) {
        effects.point("fsync", get(fd));
        OpenFile file = get(fd);
        return file == null ? -Errno.EBADF : forces.sync(file);
    }

    /** {@code msync(2)}; a private copy has nothing to write. */
    int syncMapped(long address, long length) {
        effects.point("fsync", mapped.at(address));
        OpenFile file = mapped.at(address);
        if (file == null) {
            return 0;
        }
        long from = mapped.position(file, address);
        return forces.sync(file, from, from + length);
    }

    // ---- locks

    /** Takes a record lock, if no other process's is in the way. */
    boolean tryLock(OpenFile file, long start, long length, boolean shared) {
        if (!(file.inode() instanceof RegularFile regular)) {
            return true;
        }
        boolean locked = regular.locks().acquire(disks.process(), start, length, shared);
        if (locked) {
            effects.locked(file, start, length, shared);
        }
        return locked;
    }

    /** Waits a while for any lock to be given back; false if the wait for this one would be a deadlock. */
    boolean awaitUnlock(OpenFile file, long start, long length, boolean shared, boolean isInterruptible) {
        return lockers.await(new LockWaits.Request(disks.process(), ((RegularFile) file.inode()).locks(), start, length,
                shared), isInterruptible);
    }

    void unlock(OpenFile file, long start, long length) {
        if (file.inode() instanceof RegularFile regular) {
            regular.locks().release(disks.process(), start, length);
            effects.unlocked(file, disks.process(), Unlock.REQUESTED);
            lockers.released();
        }
    }
}
