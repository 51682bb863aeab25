package dev.detsim.fs.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Payload.DiskCall;
import dev.detsim.core.trace.Payload.DiskCall.Effect;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.Inode;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.OpenFlags;
import dev.detsim.fs.model.RegularFile;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

    /** The reason why a process loses its locks on a file. */
    enum Unlock {
        REQUESTED(""), CLOSED(", because another descriptor of the file was closed"),
        PROCESS_ENDED(", because its process ended");

        private final String reason;

        Unlock(String reason) {
            this.reason = reason;
        }
    }

    /** The parts of a {@link DiskCall} besides its text. */
    private record Target(Effect effect, List<String> paths) {
    }

    DiskEffects(DriverContext world, HostDisks disks, WatchCalls watches) {
        this.world = world;
        this.disks = disks;
        this.watches = watches;
        recovery = new RecoveryReads(world);
    }

    /** To be called before an effect that concerns no open file, and is called {@code what}, such as {@code rename}. */
    void point(String what, String path) {
        point(callNamed(what), what, path, null);
    }

    /** To be called before an effect on an open file: others may run first, and while memory answers the call. */
    void point(String what, @Nullable OpenFile file) {
        point(callNamed(what), what, file == null ? "" : file.name(), file);
    }

    /** Does the same before a write to a regular file. */
    void pointBeforeWrite(OpenFile file, boolean grows) {
        point(grows ? SystemCall.APPEND : SystemCall.OVERWRITE, "write", file.name(), file);
    }

    private static SystemCall callNamed(String what) {
        return switch (what) {
            case "read" -> SystemCall.READ;
            case "write" -> SystemCall.DEVICE_WRITE;
            case "fsync" -> SystemCall.FSYNC;
            case "truncate" -> SystemCall.TRUNCATE;
            case "rename" -> SystemCall.RENAME;
            case "unlink", "rmdir", "remove" -> SystemCall.UNLINK;
            case "mkdir" -> SystemCall.MKDIR;
            default -> SystemCall.OTHER_DISK;
        };
    }

    private void point(SystemCall call, String what, String name, @Nullable OpenFile file) {
        if (call == SystemCall.FSYNC && file != null) {
            file.inode().syncProgress().syncBegins(world.burst());
        }
        world.point(call, () -> brief(what, name));
        disks.faults().awaitAnswer(file);
        world.work(cached);
    }

    private static String brief(String what, String name) {
        return what + " " + DIRECTORY.matcher(name).replaceAll("");
    }

    /** Passes the moment inside a synchronous write at which its bytes are written, but not yet durable. */
    void syncing(OpenFile file) {
        file.inode().syncProgress().syncBegins(world.burst());
        world.operation(disks.process().host(), Operation.FSYNC, () -> brief("sync-write", file.name()));
    }

    /** To be called between two pages of a write: others may look at the file. */
    void copying(OpenFile file) {
        file.inode().syncProgress().written(world.burst());
        world.point(Point.DISK);
        world.work(cached);
    }

    /** To be called before an fsync, after its point: others run while the disk works. */
    void force(OpenFile file) {
        world.work(forced);
        file.inode().syncProgress().syncEnds(world.burst());
    }

    private DiskTimes times() {
        return disks.times(disks.process().host());
    }

    /** To be called before a look at a name, or at what it stands for: the disk to look at. */
    Disk look(String path, boolean follow) {
        Disk disk = disks.current();
        look(disk, SystemCall.LOOKUP, path, follow);
        return disk;
    }

    /** Returns whether the call has had a scheduling point. */
    private boolean look(Disk disk, SystemCall call, String path, boolean follow) {
        boolean hasPoint = disk.isChanged(path, follow) && !DetsimLoaderCall.isActive();
        if (hasPoint) {
            point(call, "look at", path, null);
        }
        recovery.add(disk, path, false);
        return hasPoint;
    }

    /** Passes the scheduling point before a file or directory is opened, and returns 0 or the negated errno of an injected error. */
    int open(String path, int flags) {
        boolean mayCreate = (flags & OpenFlags.O_CREAT) != 0;
        if (mayCreate || (flags & OpenFlags.O_TRUNC) != 0) {
            point(mayCreate ? SystemCall.CREATE : SystemCall.OPEN, "open", path, null);
        } else if (!look(disks.current(), SystemCall.OPEN, path, true) && !disks.faults().failsUnchangedFiles()) {
            return 0;
        }
        if (!world.calls().hasCallErrors()) {
            return 0;
        }
        if (disks.current().refusalToOpen(path, flags) != 0) {
            return disks.faults().errorOf(SystemCall.FAILING_OPEN, path);
        }
        Inode found = disks.current().look(path, true).value();
        if (found instanceof RegularFile && (flags & OpenFlags.O_ACCMODE) == OpenFlags.O_RDONLY
                && disks.faults().failsUnchangedFiles()) {
            return disks.faults().errorOfInput(disks.current(), path, disks.now());
        }
        return disks.faults().errorOf(found == null ? SystemCall.CREATE : SystemCall.OPEN, path);
    }

    /** Notes that a process is about to list a directory, and returns its disk. */
    Disk listing(Disk disk, String path) {
        recovery.add(disk, path, true);
        return disk;
    }

    /** Notes that a process is about to open a file without truncating it. */
    void opening(String path, int flags) {
        recovery.open(disks.current(), path, (flags & OpenFlags.O_ACCMODE) == OpenFlags.O_RDONLY);
    }

    /** Notes that a process is about to read, map or list an open file. */
    void reading(OpenFile file) {
        recovery.read(disks::current, file.inode());
    }

    /** Has a scheduling point, creates or removes a name, and marks that if it succeeded. */
    int change(String call, String path, IntSupplier change) {
        Effect effect = call.equals("mkdir") || call.equals("rmdir") ? Effect.DIRECTORY : Effect.FILE;
        return change(call, path, change, () -> new Target(effect, resolved(path)));
    }

    /** Does the same for a rename or a link. A link changes only {@code to}. */
    int change(String call, String from, String to, IntSupplier change) {
        return change(call, from + " -> " + to, change, () -> call.equals("rename")
                ? new Target(Effect.RENAME, resolved(from, to)) : new Target(Effect.FILE, resolved(to)));
    }

    /** Does the same for the attributes of a path. */
    int changeAttributes(String call, String path, IntSupplier change) {
        return change(call, path, change, () -> new Target(Effect.OTHER, resolved(path)));
    }

    /** Does the same for the attributes of an open file. */
    int changeAttributes(String call, OpenFile file, IntSupplier change) {
        return change(call, "inode " + file.inode().number(), change, () -> new Target(Effect.OTHER, List.of()));
    }

    private int change(String call, String subject, IntSupplier change, Supplier<Target> target) {
        point(call, subject);
        int result = world.calls().hasCallErrors()
                ? disks.current().unless(() -> disks.faults().errorOf(callNamed(call), subject), change)
                : change.getAsInt();
        if (result != 0) {
            disks.faults().skipError();
        }
        if (result == 0) {
            changed(call, subject, target.get());
        }
        return result;
    }

    /** Marks that an open file was created or truncated. */
    void changed(String call, String path, OpenFile file) {
        changed(call, path, new Target(Effect.FILE, pathOf(file)));
    }

    /** Marks a change of names, attributes or a length: relative names as such, so that a run has one hash wherever it is. */
    private void changed(String call, String subject, Target target) {
        recovery.replaced(subject);
        watches.changed();
        world.fold(Kind.DISK, (long) call.hashCode() << 32 ^ subject.replace(CHECKOUT, "").hashCode());
        world.emit(Kind.DISK, () -> new DiskCall(target.effect, call + " " + subject, target.paths));
    }

    private List<String> resolved(String... paths) {
        return world.isRecording() ? Stream.of(paths).map(path -> disks.current().resolved(path, false)).toList()
                : List.of();
    }

    private List<String> pathOf(OpenFile file) {
        return world.isRecording() ? List.of(file.inode().path()) : List.of();
    }

    /** Marks the {@code n} bytes that were written from {@code start} on. */
    void written(OpenFile file, ByteBuffer from, int start, int n) {
        watches.changed();
        file.inode().syncProgress().written(world.burst());
        world.fold(Kind.DISK, from, start, n);
        world.count("disk writes", 1);
        world.count("disk bytes", n);
        long size = file.inode().size();
        world.emit(Kind.DISK, () -> new DiskCall(Effect.FILE,
                "write " + n + (n == 1 ? " byte to " : " bytes to ") + file.name() + " (size now " + size + ")",
                pathOf(file)));
    }

    /** Marks an fsync. */
    void synced(OpenFile file) {
        world.fold(Kind.DISK, file.inode().number());
        world.count("fsyncs", 1);
        world.emit(Kind.DISK, () -> new DiskCall(Effect.OTHER, "fsync " + file.name(), pathOf(file)));
    }

    /** Notes that a process has locked bytes of a file. */
    void locked(OpenFile file, long start, long length, boolean shared) {
        world.emit(Kind.DISK, () -> new DiskCall(Effect.OTHER, "lock " + (start == 0 && length == Long.MAX_VALUE ? ""
                : "%,d bytes at offset %,d of ".formatted(length, start)) + file.name() + (shared ? " (shared)" : ""),
                pathOf(file)));
    }

    /** Notes that it has given back locks. */
    void unlocked(OpenFile file, Owner process, Unlock cause) {
        world.emit(Kind.DISK, process.host().number(),
                () -> new DiskCall(cause == Unlock.PROCESS_ENDED ? Effect.CLEANUP : Effect.OTHER,
                        "unlock " + file.name() + cause.reason, pathOf(file)));
    }

    /** Counts a restarted process that reads what an earlier run of it wrote. */
    void reread() {
        world.count("disk rereads", 1);
    }
}
