package dev.detsim.fs.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.trace.ByteText;
import dev.detsim.core.trace.Payload;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.RegularFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records what a restarted process finds on its disk, for the report of a failure after a crash. */
final class RecoveryReads {
    /** Maximum number of reads that are recorded for one process. */
    private static final int MOST_READS = 1_000;
    /** Number of bytes that are shown of each end of a file. */
    private static final int SHOWN_BYTES = 24;
    private static final int SHOWN_NAMES = 8;

    private final DriverContext world;
    /** The reads that were recorded, by node and incarnation. */
    private final Map<String, Set<String>> seen = new TreeMap<>();
    /** The paths of the files that were opened but not read yet, by node, incarnation and inode number. */
    private final Map<String, String> unread = new TreeMap<>();

    RecoveryReads(DriverContext world) {
        this.world = world;
    }

    /** Records that a process opens a path. That is a read only if it wants to read a file that is missing. */
    void open(Disk disk, String path, boolean isForReading) {
        if (!world.isRecording() || world.process().incarnation() == 1) {
            return;
        }
        Inode found = disk.look(path, true).value();
        if (found != null && seenByCaller().size() < MOST_READS) {
            unread.put(caller() + "/" + found.number(), path);
        }
        add(disk, path, isForReading && found == null);
    }

    /** Records the first read of an open file or directory, unless it has lost the path under which it was opened. */
    void read(Supplier<Disk> disk, Inode file) {
        String path = unread.isEmpty() ? null : unread.remove(caller() + "/" + file.number());
        Inode found = path == null ? null : disk.get().look(path, true).value();
        if (path != null && found != null && found.number() == file.number()) {
            add(disk.get(), path, true);
        }
    }

    /** Records the first look of a process at a path, and the first time that it reads or lists it. A missing resource does not count. */
    void add(Disk disk, String path, boolean isContent) {
        if (!world.isRecording() || world.process().incarnation() == 1 || DetsimLoaderCall.isActive()) {
            return;
        }
        Inode found = disk.look(path, true).value();
        var own = seenByCaller();
        if ((found == null ? !path.contains("/META-INF/") && !looksForResource() : disk.isChanged(path, true))
                && own.size() < MOST_READS
                && own.add(isContent + path)) {
            world.link(stack -> new Payload.RecoveryRead(Path.of(path).normalize().toString(), describe(disk, found),
                    isContent, stack, disk.resolved(path, true)));
        }
    }

    private static boolean looksForResource() {
        DetsimMode.enterReal();
        try {
            return StackWalker.getInstance()
                    .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("jdk.internal.loader.")));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Notes that the calling process has created or replaced a path, whose state then says nothing about the crash. */
    void replaced(String path) {
        if (world.isRecording() && seenByCaller().size() < MOST_READS) {
            seenByCaller().addAll(List.of(true + path, false + path));
        }
    }

    private Set<String> seenByCaller() {
        return seen.computeIfAbsent(caller(), _ -> new TreeSet<>());
    }

    private String caller() {
        return world.process().host().name() + "." + world.process().incarnation();
    }

    private static String describe(Disk disk, @Nullable Inode found) {
        if (found instanceof RegularFile file) {
            return file.size() == 0 ? "is empty" : "has " + file.size() + (file.size() == 1 ? " byte: " : " bytes: ")
                    + (file.size() <= 2 * SHOWN_BYTES ? bytes(file, 0, (int) file.size())
                            : bytes(file, 0, SHOWN_BYTES) + " … "
                                    + bytes(file, file.size() - SHOWN_BYTES, SHOWN_BYTES));
        }
        List<String> names = found == null ? null : disk.list(found).value();
        return found == null ? "is missing" : names == null ? "exists" : names.isEmpty() ? "is an empty directory"
                : "contains " + names.stream().sorted().limit(SHOWN_NAMES).collect(Collectors.joining(", "))
                        + (names.size() > SHOWN_NAMES ? " and " + (names.size() - SHOWN_NAMES) + " more" : "");
    }

    private static String bytes(RegularFile file, long position, int length) {
        int offset = (int) Math.min(position, ByteText.CONTEXT);
        byte[] around = new byte[offset + (int) Math.min(file.size() - position, length + ByteText.CONTEXT)];
        file.read(position - offset, ByteBuffer.wrap(around));
        byte[] bytes = Arrays.copyOfRange(around, offset, offset + length);
        return Arrays.equals(bytes, new byte[length]) ? "zeros"
                : ByteText.quoted(around, offset, length).orElseGet(() -> "0x" + HexFormat.of().formatHex(bytes));
    }
}
