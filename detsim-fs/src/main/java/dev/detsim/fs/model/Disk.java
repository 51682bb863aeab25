package dev.detsim.fs.model;

import dev.detsim.DiskProfile;
import dev.detsim.fs.model.Device.Stream;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The disk of one simulated host: a copy-on-write overlay over the real host's tree, which is only ever read. Each method is
 * a system call of Linux, with its checks and errors in its order; {@code now} is the time in nanoseconds since the epoch.
 * Results are 0 or negated errno values unless said otherwise. Paths are absolute.
 *
 * <p>Processes are one ordinary user, who owns everything that the host has. Its {@code /proc} and {@code /sys} are hidden, and
 * {@code /dev} has {@code null}, {@code zero}, {@code random}, {@code urandom} and {@code shm} only: what else is there depends on the
 * machine.
 */
public final class Disk {
    private static final long SECOND = 1_000_000_000L;
    private static final long FIRST_NUMBER = 16;
    final PageStore store;
    private final HostTree host;
    private final Directory root;
    private final LongSupplier hashSeed;
    /** {@code /dev/shm}, a file system in memory. */
    private final Directory memory = new Directory(FIRST_NUMBER - 1, 01777, Overlay.HOST_TIME, null);
    private UnsyncedChanges unsynced = new UnsyncedChanges(CrashRules.of(DiskProfile.EXT4));
    private long nextNumber = FIRST_NUMBER;
    /** Gives the error of a call that has passed its checks, while {@link #unless} runs. */
    private @Nullable IntSupplier veto;

    /** A disk over {@code host}; {@code random} is what the random devices read, and the order of names follows from a seed. */
    public Disk(HostTree host, PageStore store, Stream random, LongSupplier hashSeed) {
        this.store = store;
        this.host = host;
        this.hashSeed = hashSeed;
        root = new Overlay(host, store).root();
        root.hide("proc");
        root.hide("sys");
        root.enter("dev", Device.directory(this::number, memory, random));
    }

    /** Makes the home of all users, if the host has none; it takes the same numbers in any case. */
    public Disk withHome() {
        for (String directory : List.of("/home", "/home/user")) {
            long next = nextNumber + 1;
            mkdir(directory, 0755, Overlay.HOST_TIME);
            nextNumber = next;
        }
        unsynced.syncAll();
        return this;
    }

    /** Adds {@code /proc} from a tree of its own, and the link {@code /dev/fd}. */
    public Disk withProc(HostTree proc) {
        root.enter("proc", new Overlay(proc, store).live("/proc"));
        if (root.get("dev") instanceof Directory devices) {
            devices.enter("fd", new SymbolicLink(Overlay.number("/dev/fd"), "/proc/self/fd", Overlay.HOST_TIME));
        }
        return this;
    }

    /** Puts what the host has at {@code hostPath} under another name, as if it had always been there: 0 or a negated errno. */
    public int graft(String hostPath, String path) {
        Place place = walk(path, false);
        int refused = vacancy(place);
        Inode inode = refused != 0 ? null : new Overlay(host, store).inode(hostPath);
        if (inode != null) {
            place.parent().enter(place.name(), inode);
        }
        return refused != 0 ? refused : inode == null ? -Errno.ENOENT : 0;
    }

    /** A number for a new inode. */
    long number() {
        return nextNumber++;
    }

    private Place walk(String path, boolean follow) {
        return PathWalk.walk(root, path, follow);
    }

    /** Makes a change, the only way to do so: 0, the count of written bytes, or a negated errno. */
    int apply(Change change, long now) {
        int error = veto == null ? 0 : veto.getAsInt();
        if (error != 0) {
            return error;
        }
        if (change instanceof Change.OfBytes ofBytes) {
            ofBytes.file().complete();
        }
        return unsynced.make(change, now);
    }

    /** Makes a call that changes a name. If the call passes its own checks, it fails with the result of {@code error}, unless that is 0. */
    public int unless(IntSupplier error, IntSupplier call) {
        veto = error;
        try {
            return call.getAsInt();
        } finally {
            veto = null;
        }
    }

    /** Makes a part of a file durable, or the names in a directory: 0 or a negated errno. Devices have nothing that could be lost. */
    int sync(Inode inode, long from, long to) {
        if (inode instanceof Device) {
            return -Errno.EINVAL;
        }
        if (isInMemory(inode)) {
            return 0;
        }
        unsynced.sync(inode, from, to);
        return 0;
    }

    /** The rules for what is lost with the power, from now on; all that was changed before is durable. */
    public void profile(DiskProfile profile) {
        unsynced.syncAll();
        unsynced = new UnsyncedChanges(CrashRules.of(profile));
    }

    /** Time passes, in nanoseconds since any moment: the kernel writes back what was changed half a minute ago or earlier. */
    public void age(long time) {
        unsynced.age(time);
    }

    /**
     * The machine has lost its power: changes that were not durable are there or not, as the file system and chance will.
     */
    public Losses powerLost(Chance chance) {
        Losses lost = unsynced.powerLost(chance);
        for (String name : List.copyOf(memory.names())) {
            Inode inode = memory.get(name);
            if (inode != null) {
                new Place(0, memory, name, inode, false).take(inode, lost);
            }
        }
        return lost;
    }

    /** Returns the states that a power failure could leave now. */
    public CrashStates crashStates() {
        return new CrashStates(root, unsynced);
    }

    /** Whether something is on the file system in memory: another device, and empty after a loss of power. */
    public boolean isInMemory(Inode inode) {
        Directory directory = inode instanceof Directory it ? it : inode.directory();
        return directory != null && directory.isWithin(memory);
    }

    private boolean isAcross(Place one, Place other) {
        return one.error() == 0 && other.error() == 0 && isInMemory(one.parent()) != isInMemory(other.parent());
    }

    // ---- looking

    /** {@code stat(2)} or {@code lstat(2)}. */
    public Found<Inode> look(String path, boolean follow) {
        Place place = walk(path, follow);
        Inode inode = place.inode();
        return inode == null || place.error() != 0 ? Found.failed(place.missing()) : Found.of(inode);
    }

    /** Whether this world has changed what is at {@code path}, or has changed names beside it. */
    public boolean isChanged(String path, boolean follow) {
        return walk(path, follow).changed();
    }

    /** {@code access(2)}: {@code wanted} is a sum of 4 (read), 2 (write), 1 (execute). */
    public int access(String path, int wanted) {
        Found<Inode> found = look(path, true);
        Inode inode = found.value();
        return inode == null ? found.error() : Credentials.permit(inode, wanted) ? 0 : -Errno.EACCES;
    }

    /** The names in a directory: what {@code readdir(3)} gives one by one, without the dots. */
    public Found<List<String>> list(String path) {
        Found<Inode> found = look(path, true);
        Inode inode = found.value();
        return inode == null ? Found.failed(found.error()) : list(inode);
    }

    /** The same for a directory that is open. */
    public Found<List<String>> list(Inode inode) {
        if (!(inode instanceof Directory directory)) {
            return Found.failed(-Errno.ENOTDIR);
        }
        return Credentials.permit(directory, Credentials.READ)
                ? Found.of(NameOrder.of(directory.names(), hashSeed)) : Found.failed(-Errno.EACCES);
    }

    /** {@code readlink(2)}. */
    public Found<String> readlink(String path) {
        Found<Inode> found = look(path, false);
        if (found.value() instanceof SymbolicLink link) {
            return Found.of(link.target());
        }
        return Found.failed(found.error() != 0 ? found.error() : -Errno.EINVAL);
    }

    /** Like {@link #realpath}, but the last name need not exist. Returns the path itself if its directory cannot be found. */
    public String resolved(String path, boolean follow) {
        Place place = walk(path, follow);
        return place.error() != 0 ? path
                : place.inode() instanceof Directory directory ? directory.path() : place.parent().path(place.name());
    }

    /** {@code realpath(3)}. */
    public Found<String> realpath(String path) {
        Place place = walk(path, true);
        if (place.missing() != 0) {
            return Found.failed(place.missing());
        }
        return Found.of(place.inode() instanceof Directory directory
                ? directory.path() : place.parent().path(place.name()));
    }

    /** The regular file at {@code path} if it is the host's still, under the host's name; else null. */
    public @Nullable RegularFile hostFile(String path) {
        return look(path, true).value() instanceof RegularFile file && file.pristine()
                && file.hostPath().equals(realpath(path).value()) && host.look(path) != null ? file : null;
    }

    /** {@code inotify_add_watch} of a directory: the number of the watch. */
    public int watch(String path, Inotify inotify, int mask) {
        Found<Inode> found = look(path, true);
        return found.value() instanceof Directory directory ? inotify.add(directory, mask)
                : found.error() != 0 ? found.error() : -Errno.ENOTDIR;
    }

    /** The regular files that were written or made, by their paths. */
    public SortedMap<String, RegularFile> written() {
        SortedMap<String, RegularFile> found = new TreeMap<>();
        addWritten(root, found);
        return found;
    }

    private static void addWritten(Directory directory, SortedMap<String, RegularFile> found) {
        directory.known().forEach((name, inode) -> {
            if (inode instanceof Directory below) {
                addWritten(below, found);
            } else if (inode instanceof RegularFile file && !file.pristine()) {
                found.put(directory.path(name), file);
            }
        });
    }

    /** How long they are together; one that has several names counts once. */
    public long writtenBytes() {
        return written().values().stream().distinct().mapToLong(RegularFile::size).sum();
    }

    // ---- opening

    /** {@code open(2)}; see {@link OpenFlags}. */
    public Opened open(String path, int flags, int mode, long now) {
        return new Opening(this, flags, mode, now).open(walkToOpen(path, flags));
    }

    /** Returns the error with which {@link #open} would fail, or 0. */
    public int refusalToOpen(String path, int flags) {
        return new Opening(this, flags, 0, 0).refusal(walkToOpen(path, flags));
    }

    private Place walkToOpen(String path, int flags) {
        return walk(path, !OpenFlags.exclusive(flags) && !OpenFlags.has(flags, OpenFlags.O_NOFOLLOW));
    }

    // ---- making names

    /** {@code mkdir(2)}. */
    public int mkdir(String path, int mode, long now) {
        Place place = walk(path, false);
        int refused = vacancy(place);
        return refused != 0 ? refused
                : apply(new Change.Enter(place, new Directory(number(), Credentials.masked(mode), now, null)), now);
    }

    /** {@code symlink(2)}. */
    public int symlink(String target, String path, long now) {
        if (target.isEmpty()) {
            return -Errno.ENOENT;
        }
        Place place = walk(path, false);
        int refused = vacancy(place);
        return refused != 0 ? refused
                : apply(new Change.Enter(place, new SymbolicLink(number(), target, now)), now);
    }

    /** {@code link(2)}: a symbolic link is not followed. */
    public int link(String existing, String path, long now) {
        Place from = walk(existing, false);
        Inode inode = from.inode();
        if (inode == null || from.error() != 0) {
            return from.missing();
        }
        Place place = walk(path, false);
        int refused = vacancy(place);
        return refused != 0 ? refused
                : isAcross(from, place) ? -Errno.EXDEV
                        : inode instanceof Directory ? -Errno.EPERM : apply(new Change.Enter(place, inode), now);
    }

    private static int vacancy(Place place) {
        if (place.error() != 0) {
            return place.error();
        }
        return place.inode() != null ? -Errno.EEXIST : Credentials.mayChange(place.parent());
    }

    // ---- removing names

    /** {@code unlink(2)}. */
    public int unlink(String path, long now) {
        Place place = walk(path, false);
        Inode inode = place.inode();
        if (inode == null || place.error() != 0) {
            return place.missing();
        }
        if (inode instanceof Directory) {
            return -Errno.EISDIR;
        }
        return remove(place, inode, now);
    }

    /** {@code rmdir(2)}. */
    public int rmdir(String path, long now) {
        Place place = walk(path, false);
        if (place.missing() != 0) {
            return place.missing();
        }
        if (!place.named()) {
            return place.name().equals("/") ? -Errno.EBUSY
                    : place.name().equals(".") ? -Errno.EINVAL : -Errno.ENOTEMPTY;
        }
        if (!(place.inode() instanceof Directory directory)) {
            return -Errno.ENOTDIR;
        }
        int refused = Credentials.mayChange(place.parent());
        return refused != 0 ? refused : directory.isEmpty() ? remove(place, directory, now) : -Errno.ENOTEMPTY;
    }

    private int remove(Place place, Inode inode, long now) {
        int refused = Credentials.mayChange(place.parent());
        return refused != 0 ? refused : apply(new Change.Remove(place, inode), now);
    }

    /** {@code remove(3)}: a file or an empty directory. */
    public int remove(String path, long now) {
        return look(path, false).value() instanceof Directory ? rmdir(path, now) : unlink(path, now);
    }

    /** {@code rename(2)}: replaces what may be there in one step. */
    public int rename(String from, String to, long now) {
        Place source = walk(from, false);
        Place target = walk(to, false);
        int refused = isAcross(source, target) ? -Errno.EXDEV : Renaming.refusal(source, target);
        Inode moved = source.inode();
        return refused != 0 || moved == null || moved == target.inode() ? refused
                : apply(new Change.Rename(source, moved, target), now);
    }

    // ---- changing inodes

    /** {@code chmod(2)}: only its owner may. */
    public int chmod(Inode inode, int mode, long now) {
        return inode.user() != Credentials.USER ? -Errno.EPERM : permit(inode, mode & 07777, now);
    }

    private int permit(Inode inode, int permissions, long now) {
        return apply(new Change.SetAttributes(inode, permissions, inode.accessed(), inode.modified()), now);
    }

    /** {@code chown(2)}: an ordinary user can only confirm what is; -1 keeps a number. */
    public int chown(Inode inode, int user, int group, long now) {
        boolean same = (user == -1 || user == inode.user()) && (group == -1 || group == inode.group());
        return same ? permit(inode, inode.permissions(), now) : -Errno.EPERM;
    }

    /** {@code utimensat(2)}, whose fractions of a second must not be negative; callers divide as C does. */
    public int utimens(Inode inode, long accessed, long modified, long now) {
        return accessed % SECOND < 0 || modified % SECOND < 0 ? -Errno.EINVAL
                : apply(new Change.SetAttributes(inode, inode.permissions(), accessed, modified), now);
    }
}
