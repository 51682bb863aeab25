package dev.detsim.fs.jdk;

import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.OpenFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The system calls of C code on open files.
 *
 * @param effects what others see of them
 * @param open    the files
 */
record NativeFiles(DiskEffects effects, OpenFiles open) implements DetsimNativeFiles {
    // Protections of sun.nio.ch.UnixFileDispatcherImpl.
    private static final int READ_ONLY = 0;
    private static final int WRITABLE = 1;
    private static final int PRIVATE = 2;

    @Override
    public int read(int fd, ByteBuffer to, long position) {
        return open.read(fd, to, position);
    }

    @Override
    public int write(int fd, ByteBuffer from, long position) {
        return open.write(fd, from, position);
    }

    @Override
    public long seek(int fd, long position) {
        OpenFile file = open.get(fd);
        return file == null ? -Errno.EBADF : position < 0 ? file.position() : file.seek(position);
    }

    @Override
    public int truncate(int fd, long size) {
        return open.truncate(fd, size);
    }

    @Override
    public int flags(int fd) {
        OpenFile file = open.get(fd);
        return file == null ? -Errno.EBADF : file.flags();
    }

    @Override
    public int setDirect(int fd, boolean isDirect) {
        OpenFile file = open.get(fd);
        if (file == null) {
            return -Errno.EBADF;
        }
        file.setDirect(isDirect);
        return 0;
    }

    @Override
    public int sync(int fd) {
        return open.sync(fd);
    }

    @Override
    public long map(int fd, boolean writable, boolean isPrivate, long position, long length) {
        effects.point("map", open.get(fd));
        OpenFile file = open.get(fd);
        try {
            return file == null ? -Errno.EBADF
                    : open.mapped().map(file, !writable ? READ_ONLY : isPrivate ? PRIVATE : WRITABLE, position, length);
        } catch (IOException tooLarge) {
            return -Errno.ENOMEM;
        }
    }

    @Override
    public int lock(int fd, long start, long length, boolean shared) {
        effects.point("lock", open.get(fd));
        OpenFile file = open.get(fd);
        return file == null ? -Errno.EBADF : open.tryLock(file, start, length, shared) ? 0 : -Errno.EAGAIN;
    }

    @Override
    public int awaitLock(int fd, long start, long length, boolean shared) {
        int result = lock(fd, start, length, shared);
        while (result == -Errno.EAGAIN) {
            OpenFile file = open.get(fd);
            boolean isDeadlock = file != null && !open.awaitUnlock(file, start, length, shared, false);
            result = isDeadlock ? -Errno.EDEADLK : lock(fd, start, length, shared);
        }
        return result;
    }

    @Override
    public int unlock(int fd, long start, long length) {
        OpenFile file = open.get(fd);
        if (file == null) {
            return -Errno.EBADF;
        }
        open.unlock(file, start, length);
        return 0;
    }
}
