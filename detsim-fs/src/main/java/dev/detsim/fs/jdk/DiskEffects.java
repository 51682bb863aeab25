package dev.detsim.fs.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Payload.DiskCall;
import dev.detsim.core.trace.Payload.DiskCall.Effect;
import dev.detsim.core.trace.Point;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.OpenFile;
import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The rule that an effect which others can see has a scheduling point before it and a mark in the trace after it, and that a
 * look at what this world has changed has such a point. What is the host's still is looked at and read without: class paths are
 * cached by the JVM, beyond any world.
 */
final class DiskEffects {
    /** Before a name that a report has. */
    private static final Pattern DIRECTORY = Pattern.compile("\\S*/(?=[^/\\s])");
    /** What relative names begin with: another one in each checkout. */
    private static final String CHECKOUT = DetsimWindowsNames.onNode(System.getProperty("user.dir")) + "/";
    private final DriverContext world;
    private final HostDisks disks;
    private final WatchCalls watches;
    private final RecoveryReads recovery;
    private final LongSupplier cached = () -> times().cached();
    private final LongSupplier forced = () -> times().forced();

    DiskEffects(DriverContext world, HostDisks disks, WatchCalls watches) {
        this.world = world;
        this.disks = disks;
        this.watches = watches;
        recovery = new RecoveryReads(world);
    }

    /** To be called before an effect that concerns no open file, and is called {@code what}, such as {@code rename}. */
    void point(String what, String path) {
        point(what, path, null);
    }

    /** To be called before an effect on an open file: others may run first, and while memory answers the call. */
    void point(String what, @Nullable OpenFile file) {
        point(what, file == null ? "" : file.name(), file);
    }

    private void point(String what, String name, @Nullable OpenFile file) {
        Operation operation = switch (what) {
            case "read", "write" -> Operation.TRANSFER;
            case "fsync" -> Operation.FSYNC;
            default -> Operation.DISK;
        };
        world.diskPoint(operation, () -> brief(what, name));
        disks.faults().awaitAnswer(file);
        world.work(cached);
    }

    private static String brief(String what, String name) {
        return what + " " + DIRECTORY.matcher(name).replaceAll("");
    }

    /** Passes the moment inside a synchronous write at which its bytes are written, but not yet durable. */
    void syncing(OpenFile file) {
        world.operation(disks.process().host(), Operation.FSYNC, () -> brief("sync-write", file.name()));
    }

    /** To be called between two pages of a write: others may look at the file. */
    void copying() {
        world.point(Point.DISK);
        world.work(cached);
    }

    /** To be called before an fsync, after its point: others run while the disk works. */
    void force() {
        world.work(forced);
    }

    private DiskTimes times() {
        return disks.times(disks.process().host());
    }

    /** To be called before a look at a name, or at what it stands for: the disk to look at. */
    Disk look(String path, boolean follow) {
        Disk disk = disks.current();
        if (disk.isChanged(path, follow) && !DetsimLoaderCall.isActive()) {
            point("look at", path);
        }
        recovery.add(disk, path, false);
        return disk;
    }

    /** Notes that a process is about to open a file or to list a directory, and returns its disk. */
    Disk opening(Disk disk, String path) {
        recovery.add(disk, path, true);
        return disk;
    }

    /** Has a scheduling point, makes the change, and marks it if it succeeded. */
    int change(String call, String path, IntSupplier change) {
        point(call, path);
        int result = change.getAsInt();
        if (result == 0) {
            changed(call, path);
        }
        return result;
    }

    /** Marks a change of names, attributes or a length: relative names as such, so that a run has one hash wherever it is. */
    void changed(String call, String path) {
        recovery.replaced(path);
        watches.changed();
        world.fold(Kind.DISK, (long) call.hashCode() << 32 ^ path.replace(CHECKOUT, "").hashCode());
        world.emit(Kind.DISK,
                () -> new DiskCall(call.equals("mkdir") || call.equals("rmdir") ? Effect.DIRECTORY : Effect.FILE,
                        call + " " + path));
    }

    /** Marks the {@code n} bytes that were written from {@code start} on. */
    void written(OpenFile file, ByteBuffer from, int start, int n) {
        watches.changed();
        fold(from, start, n);
        world.count("disk writes", 1);
        world.count("disk bytes", n);
        long size = file.inode().size();
        world.emit(Kind.DISK, () -> new DiskCall(Effect.FILE,
                "write " + n + (n == 1 ? " byte to " : " bytes to ") + file.name() + " (size now " + size + ")"));
    }

    private void fold(ByteBuffer from, int start, int n) {
        if (from.hasArray()) {
            world.fold(Kind.DISK, from.array(), from.arrayOffset() + start, n);
        } else {
            byte[] copy = new byte[n];
            from.get(start, copy, 0, n);
            world.fold(Kind.DISK, copy, 0, n);
        }
    }

    /** Marks an fsync. */
    void synced(OpenFile file) {
        world.fold(Kind.DISK, file.inode().number());
        world.count("fsyncs", 1);
        world.emit(Kind.DISK, () -> new DiskCall(Effect.FILE, "fsync " + file.name()));
    }

    /** Notes that a process has locked bytes of a file. */
    void locked(OpenFile file, long start, long length, boolean shared) {
        world.emit(Kind.DISK, () -> new DiskCall(Effect.FILE, "lock " + (start == 0 && length == Long.MAX_VALUE ? ""
                : "%,d bytes at offset %,d of ".formatted(length, start)) + file.name() + (shared ? " (shared)" : "")));
    }

    /** Notes that it has given back locks; {@code why} is empty if it has asked for that. */
    void unlocked(OpenBy<OpenFile> open, String why) {
        world.emit(Kind.DISK, open.process().host().number(),
                () -> new DiskCall(Effect.FILE,
                        "unlock " + open.what().name() + (why.isEmpty() ? "" : ", because " + why)));
    }

    /** Counts a restarted process that reads what an earlier run of it wrote. */
    void reread() {
        world.count("disk rereads", 1);
    }
}
