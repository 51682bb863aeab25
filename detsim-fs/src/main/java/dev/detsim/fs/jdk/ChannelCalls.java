package dev.detsim.fs.jdk;

import static dev.detsim.fs.jdk.Failures.check;

import dev.detsim.core.driver.Owner;
import dev.detsim.core.process.RealMode;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.OpenFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.IdentityHashMap;
import java.util.Map;

/** The system calls under {@code FileChannel}. */
final class ChannelCalls implements DetsimChannelCalls {
    // Constants of sun.nio.ch.FileDispatcher and IOStatus.
    private static final int NO_LOCK = -1;
    private static final int LOCKED = 0;
    private static final int INTERRUPTED = 2;
    private static final int EOF = -1;
    private static final int TYPE = 0170000;
    private static final int CHARACTER_DEVICE = 020000;
    /** Maximum number of bytes that a gathering write copies to the heap. */
    private static final int MOST_ON_HEAP = 1 << 23;
    private final HostDisks disks;
    private final DiskEffects effects;
    private final OpenFiles open;
    private final Map<Owner, Integer> processes = new IdentityHashMap<>();
    private int lastProcess;

    ChannelCalls(HostDisks disks, DiskEffects effects, OpenFiles open) {
        this.disks = disks;
        this.effects = effects;
        this.open = open;
    }

    void processEnded(Owner process) {
        processes.remove(process);
    }

    private OpenFile file(int fd) throws IOException {
        OpenFile file = open.get(fd);
        if (file == null) {
            throw new IOException(Errno.message(Errno.EBADF));
        }
        return file;
    }

    // ---- bytes

    @Override
    public int read(int fd, ByteBuffer to, long position) throws IOException {
        if (to.isReadOnly()) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        if (!to.hasRemaining()) {
            return 0;
        }
        int n = check(open.read(fd, to, position));
        return n == 0 ? EOF : n;
    }

    @Override
    public long readAll(int fd, ByteBuffer[] to, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            int wanted = to[i].remaining();
            int n = read(fd, to[i], -1);
            total += Math.max(0, n);
            if (n < wanted) {
                return n < 0 && total == 0 ? EOF : total;
            }
        }
        return total;
    }

    @Override
    public int write(int fd, ByteBuffer from, long position) throws IOException {
        return from.hasRemaining() ? check(open.write(fd, from, position)) : 0;
    }

    /** One write, as {@code writev(2)} is: no other thread's bytes come between. */
    @Override
    public long writeAll(int fd, ByteBuffer[] from, int offset, int length) throws IOException {
        long total = 0;
        for (int i = offset; i < offset + length; i++) {
            total += from[i].remaining();
        }
        int size = (int) Math.min(total, Integer.MAX_VALUE - 8);
        if (size <= MOST_ON_HEAP) {
            return writeThrough(ByteBuffer.allocate(size), fd, from, offset, length);
        }
        Arena memory = RealMode.get(Arena::ofShared);
        try {
            return writeThrough(RealMode.get(() -> memory.allocate(size).asByteBuffer()), fd, from, offset, length);
        } finally {
            RealMode.run(memory::close);
        }
    }

    private int writeThrough(ByteBuffer all, int fd, ByteBuffer[] from, int offset, int length) throws IOException {
        for (int i = offset; i < offset + length; i++) {
            int n = Math.min(from[i].remaining(), all.remaining());
            all.put(all.position(), from[i], from[i].position(), n).position(all.position() + n);
        }
        int written = write(fd, all.flip(), -1);
        for (int i = offset, left = written; left > 0; i++) {
            int n = Math.min(from[i].remaining(), left);
            from[i].position(from[i].position() + n);
            left -= n;
        }
        return written;
    }

    // ---- position and size

    @Override
    public long seek(int fd, long position) throws IOException {
        OpenFile file = file(fd);
        return position < 0 ? file.position() : file.seek(position);
    }

    @Override
    public int truncate(int fd, long size) throws IOException {
        return check(open.truncate(fd, size));
    }

    @Override
    public long size(int fd) throws IOException {
        return file(fd).inode().size();
    }

    @Override
    public int available(int fd) throws IOException {
        OpenFile file = file(fd);
        return Math.clamp(file.inode().size() - file.position(), 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean isOther(int fd) throws IOException {
        return (file(fd).inode().mode() & TYPE) == CHARACTER_DEVICE;
    }

    @Override
    public int force(int fd, boolean metadata) throws IOException {
        return check(open.sync(fd));
    }

    // ---- mapped files

    @Override
    public long map(int fd, int protection, long position, long length) throws IOException {
        effects.point("map", open.get(fd));
        return open.mapped().map(file(fd), protection, position, length);
    }

    @Override
    public void unmap(long address, long length) {
        open.mapped().unmap(address, length);
    }

    @Override
    public void forceMapped(long address, long length) throws IOException {
        check(open.syncMapped(address, length));
    }

    // ---- locks

    @Override
    public int lock(int fd, boolean blocking, long position, long size, boolean shared) throws IOException {
        effects.point("lock", open.get(fd));
        if (open.tryLock(file(fd), position, size, shared)) {
            return LOCKED;
        }
        if (!blocking) {
            return NO_LOCK;
        }
        if (!open.awaitUnlock(file(fd), position, size, shared, true)) {
            throw new IOException(Errno.message(Errno.EDEADLK));
        }
        OpenFile file = open.get(fd);
        return file != null && open.tryLock(file, position, size, shared) ? LOCKED : INTERRUPTED;
    }

    @Override
    public void release(int fd, long position, long size) throws IOException {
        open.unlock(file(fd), position, size);
    }

    /** The JDK's table of locks is the JVM's, so its keys tell worlds and processes apart as well. */
    @Override
    public void key(int fd, long[] into) throws IOException {
        int process = processes.computeIfAbsent(disks.process(), _ -> ++lastProcess);
        into[0] = (long) disks.number() << 32 | process;
        into[1] = file(fd).inode().number();
    }
}
