package dev.detsim.fs.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.RegularFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The files that the processes of one world have mapped. Stores into mapped memory pass no hook: what was stored is found by
 * comparison, page by page, before anybody could learn of it otherwise, by a read, a force, the end of the process or a loss of
 * power. All mappings of a file share one memory.
 */
final class MappedFiles {
    private static final int PAGE = 4096;
    // Protections of sun.nio.ch.UnixFileDispatcherImpl.
    private static final int WRITABLE = 1;
    private static final int PRIVATE = 2;
    private final HostDisks disks;
    private final DiskEffects effects;
    private final List<Mapped> files = new ArrayList<>(0);
    /** The private copies that processes have mapped. */
    private final List<Mapping> copies = new ArrayList<>(0);
    /** All that this world has taken. It keeps what is unmapped too, so that an access after an unmap cannot reach another world. */
    private final List<DetsimMappedMemory> memories = new ArrayList<>(0);
    private final List<DetsimMappedMemory> unused = new ArrayList<>(0);

    MappedFiles(HostDisks disks, DiskEffects effects) {
        this.disks = disks;
        this.effects = effects;
    }

    private record Mapping(Owner process, long address, long length, DetsimMappedMemory memory) {
    }

    /** A file, and what is mapped of it to be written: from the first byte to the last. */
    private static final class Mapped {
        private final DetsimMappedMemory memory;
        private final List<Mapping> mappings = new ArrayList<>(1);
        private final long capacity;
        private OpenFile file;
        private long from = Long.MAX_VALUE;
        private long to;

        Mapped(OpenFile file, DetsimMappedMemory memory, long capacity) {
            this.capacity = capacity;
            this.file = file;
            this.memory = memory;
        }
    }

    private @Nullable Mapped of(Inode inode) {
        for (Mapped m : files) {
            if (m.file.inode() == inode) {
                return m;
            }
        }
        return null;
    }

    private DetsimMappedMemory take(long size) {
        for (int i = 0; i < unused.size(); i++) {
            if (unused.get(i).capacity() >= DetsimMappedMemory.capacityFor(size)) {
                return unused.remove(i);
            }
        }
        DetsimMappedMemory memory = DetsimMappedMemory.take(size);
        memories.add(memory);
        return memory;
    }

    /** {@code mmap(2)}: the address. */
    long map(OpenFile file, int protection, long position, long length) throws IOException {
        effects.reading(file);
        if (protection == PRIVATE) {
            DetsimMappedMemory copy = take(length);
            copy(file, position, length, copy, 0);
            copies.add(new Mapping(disks.process(), copy.address(), length, copy));
            return copy.address();
        }
        settle(file.inode());
        disks.looked(file);
        Mapped m = mapped(file, position + length);
        m.memory.resized(file.inode().size());
        if (protection == WRITABLE) {
            disks.mapsForWriting();
            m.file = file;
            m.from = Math.min(m.from, position);
            m.to = Math.max(m.to, position + length);
            copy(file, m.from, m.to - m.from, m.memory, m.from);
        } else {
            copy(file, position, length, m.memory, position);
        }
        m.mappings.add(new Mapping(disks.process(), m.memory.address() + position, length, m.memory));
        return m.memory.address() + position;
    }

    /** {@code munmap(2)} of a whole mapping of the calling process. */
    void unmap(long address, long length) {
        Owner process = disks.process();
        Predicate<Mapping> isIt =
                mapping -> mapping.process == process && mapping.address == address && mapping.length == length;
        for (Mapped m : List.copyOf(files)) {
            m.mappings.stream().filter(isIt).findFirst().ifPresent(mapping -> remove(m, mapping, Runnable::run));
        }
        copies.stream().filter(isIt).findFirst().ifPresent(copy -> removeCopy(copy, Runnable::run));
    }

    /** {@code when} frees the memory after the file's last mapping. */
    private void remove(Mapped m, Mapping mapping, Executor when) {
        m.mappings.removeIf(other -> other == mapping);
        if (m.mappings.isEmpty()) {
            settle(m);
            files.remove(m);
            when.execute(() -> free(m.memory));
        }
    }

    private void removeCopy(Mapping copy, Executor when) {
        copies.removeIf(other -> other == copy);
        when.execute(() -> free(copy.memory));
    }

    private void free(DetsimMappedMemory memory) {
        memory.clear();
        unused.add(memory);
    }

    private Mapped mapped(OpenFile file, long end) throws IOException {
        Mapped m = of(file.inode());
        if (m == null) {
            m = new Mapped(file, take(end), DetsimMappedMemory.capacityFor(end));
            files.add(m);
        }
        if (end > m.capacity) {
            throw new IOException(
                    "Map failed: [" + file.name()
                            + "] is already mapped, and the simulation cannot extend a mapped file beyond "
                            + m.capacity + " bytes. Map less, unmap it, or create the largest mapping first.");
        }
        return m;
    }

    /** Behind the end of the file there are zeros. */
    private static void copy(OpenFile file, long position, long length, DetsimMappedMemory to, long at) {
        byte[] bytes = new byte[(int) Math.min(length, PAGE)];
        var touched = TouchedPages.of(to, at, length);
        for (long done = 0; done < length;) {
            int n = (int) Math.min(PAGE - inPage(position + done), length - done);
            if (!areBothEmpty(file, position + done, to, at + done, touched)) {
                Arrays.fill(bytes, (byte) 0);
                file.read(ByteBuffer.wrap(bytes, 0, n), position + done);
                to.write(at + done, bytes, n);
            }
            done += n;
        }
    }

    /**
     * Returns whether a page is a hole in the file and has only zeros in memory. Preallocated files, such as Kafka's indexes, consist
     * mostly of such pages. Skipping them saves two copies, and the operating system need not allocate memory for them.
     */
    private static boolean areBothEmpty(OpenFile file, long position, DetsimMappedMemory memory, long at,
            TouchedPages touched) {
        return inPage(position) == inPage(at) && file.inode() instanceof RegularFile regular && regular.isHole(position)
                && (!touched.contains(memory.address() + at) || memory.isZeroPage(at));
    }

    /** Returns the offset of a position in its page. Without the optimizing compiler, a division is a call into the VM. */
    private static long inPage(long position) {
        return position & (PAGE - 1);
    }

    /** Writes what was stored into the memory of a file. To be called before anybody reads, forces or changes the file. */
    void settle(Inode inode) {
        Mapped m = files.isEmpty() ? null : of(inode);
        if (m != null) {
            settle(m);
        }
    }

    private void settle(Mapped m) {
        byte[] stored = new byte[PAGE];
        byte[] kept = new byte[PAGE];
        long end = Math.min(m.to, m.file.inode().size());
        var touched = TouchedPages.of(m.memory, m.from, Math.max(0, end - m.from));
        for (long at = m.from; at < end;) {
            int n = (int) Math.min(PAGE - inPage(at), end - at);
            if (!areBothEmpty(m.file, at, m.memory, at, touched)) {
                m.memory.read(at, stored, n);
                m.file.read(ByteBuffer.wrap(kept, 0, n), at);
                settle(m.file, at, Arrays.mismatch(stored, 0, n, kept, 0, n), ByteBuffer.wrap(stored, 0, n));
            }
            at += n;
        }
    }

    private void settle(OpenFile file, long page, int changed, ByteBuffer stored) {
        if (changed >= 0) {
            stored.position(changed);
            int n = file.store(stored, page + changed, disks.now());
            effects.written(file, stored, changed, n);
        }
    }

    /** The file was written or cut from {@code position} to {@code end}: who has mapped it sees that. */
    void changed(OpenFile by, long position, long end) {
        Mapped m = files.isEmpty() ? null : of(by.inode());
        if (m != null) {
            m.memory.resized(by.inode().size());
            long most = Math.min(end, m.capacity);
            copy(m.file, position, Math.max(0, most - position), m.memory, position);
        }
    }

    /** The file that is mapped at an address; null for a private copy. */
    @Nullable
    OpenFile at(long address) {
        return files.stream().filter(m -> m.memory.holds(address)).map(m -> m.file).findFirst().orElse(null);
    }

    /** Which byte of the file is at an address. */
    long position(OpenFile file, long address) {
        return address - Objects.requireNonNull(of(file.inode())).memory.address();
    }

    /** What a process has stored stays; what its threads store from now on does not count. They may touch the memory until they are gone. */
    void processEnded(Owner process) {
        for (Mapped m : List.copyOf(files)) {
            List<Mapping> own = m.mappings.stream().filter(mapping -> mapping.process == process).toList();
            if (!own.isEmpty() && own.size() < m.mappings.size()) {
                settle(m);
            }
            own.forEach(mapping -> remove(m, mapping, process::whenGone));
        }
        copies.stream().filter(copy -> copy.process == process).toList()
                .forEach(copy -> removeCopy(copy, process::whenGone));
    }

    /** No thread of the world is left. */
    void worldEnded() {
        memories.forEach(DetsimMappedMemory::release);
    }
}
