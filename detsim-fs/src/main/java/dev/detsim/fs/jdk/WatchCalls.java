package dev.detsim.fs.jdk;

import dev.detsim.core.driver.FileTable;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.fs.model.Descriptors;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.Inotify;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system calls under {@code WatchService}. */
final class WatchCalls implements DetsimWatchCalls {
    private final HostDisks disks;
    private final WaitQueue pollers;
    private final Descriptors<OpenBy<Readable>> open;
    private final List<Inotify> polled = new ArrayList<>();

    /** {@code pollers} wait for something to read; {@code open} gives numbers to what is open. */
    WatchCalls(HostDisks disks, WaitQueue pollers, Descriptors<OpenBy<Readable>> open) {
        this.disks = disks;
        this.pollers = pollers;
        this.open = open;
    }

    /** What is under a descriptor: an inotify instance, or both ends of a pair of sockets. */
    static final class Readable {
        final @Nullable Inotify inotify;
        int bytes;

        Readable(@Nullable Inotify inotify) {
            this.inotify = inotify;
        }

        boolean isReady() {
            return bytes > 0 || inotify != null && inotify.isReadable();
        }
    }

    /** To be called after each effect on a disk: wakes whoever polls if it was one that somebody watches. */
    void changed() {
        for (Inotify inotify : polled) {
            if (inotify.isReadable()) {
                pollers.signalAll();
                return;
            }
        }
    }

    void processEnded(Owner process) {
        open.removeIf(o -> o.process() == process).forEach(WatchCalls::closed);
    }

    private static void closed(@Nullable OpenBy<Readable> closed) {
        if (closed == null) {
            return;
        }
        closed.close();
        if (closed.what().inotify != null) {
            closed.what().inotify.close();
        }
    }

    private int add(Readable readable) {
        return open.add(OpenBy.open(readable, disks.process(),
                readable.inotify == null ? FileTable.SOCKET : _ -> "anon_inode:inotify"));
    }

    private @Nullable Readable get(int fd) {
        OpenBy<Readable> found = open.get(fd);
        return found == null ? null : found.what();
    }

    private @Nullable Inotify inotify(int fd) {
        Readable found = get(fd);
        return found == null ? null : found.inotify;
    }

    @Override
    public boolean has(int fd) {
        return get(fd) != null;
    }

    @Override
    public int init() {
        return add(new Readable(new Inotify()));
    }

    @Override
    public int add(int fd, String path, int mask) {
        Inotify inotify = inotify(fd);
        return inotify == null ? -Errno.EBADF : disks.current().watch(new File(path).getAbsolutePath(), inotify, mask);
    }

    @Override
    public int remove(int fd, int watch) {
        Inotify inotify = inotify(fd);
        return inotify == null ? -Errno.EBADF : inotify.remove(watch);
    }

    @Override
    public void pair(int[] into) {
        Readable both = new Readable(null);
        into[0] = add(both);
        into[1] = add(both);
    }

    @Override
    public int poll(int one, int other) {
        Inotify inotify = inotify(one);
        while (ready(one) + ready(other) == 0) {
            polled.add(inotify);
            try {
                pollers.await(Long.MAX_VALUE, false);
            } finally {
                polled.remove(inotify);
            }
        }
        return ready(one) + ready(other);
    }

    /** One that was closed can be read, and says so. */
    private int ready(int fd) {
        Readable found = get(fd);
        return found == null || found.isReady() ? 1 : 0;
    }

    @Override
    public int read(int fd, byte[] into) {
        Readable found = get(fd);
        if (found == null) {
            return -Errno.EBADF;
        }
        if (found.inotify != null) {
            return found.inotify.read(into);
        }
        int n = Math.min(found.bytes, into.length);
        found.bytes -= n;
        return n == 0 ? -Errno.EAGAIN : n;
    }

    @Override
    public int write(int fd, int length) {
        Readable found = get(fd);
        if (found == null) {
            return -Errno.EBADF;
        }
        found.bytes += length;
        pollers.signalAll();
        return length;
    }

    @Override
    public void close(int fd) {
        closed(open.remove(fd));
        pollers.signalAll();
    }
}
