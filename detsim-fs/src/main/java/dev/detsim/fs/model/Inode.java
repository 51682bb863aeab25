package dev.detsim.fs.model;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file, directory or link on a disk, whatever its names. Times are nanoseconds since the epoch, given by the caller.
 */
public abstract sealed class Inode permits Directory, RegularFile, SymbolicLink, Device {
    private static final long DAY = 86_400_000_000_000L;
    private final long number;
    private int permissions;
    private int user = Credentials.USER;
    private int group = Credentials.GROUP;
    private int links = 1;
    private long accessed;
    private long modified;
    private long changed;
    private final long born;
    private @Nullable Directory directory;
    private String name = "";
    private @Nullable SyncProgress syncProgress;
    /** Most have none. */
    private SortedMap<String, byte[]> extended = Collections.emptySortedMap();

    Inode(long number, int permissions, long now) {
        this.number = number;
        this.permissions = permissions;
        accessed = now;
        modified = now;
        changed = now;
        born = now;
    }

    /** Returns how close its changes are to an fsync. */
    public final SyncProgress syncProgress() {
        if (syncProgress == null) {
            syncProgress = new SyncProgress();
        }
        return syncProgress;
    }

    /** The directory that it was last entered in, or null. */
    final @Nullable Directory directory() {
        return directory;
    }

    /** Its name there. */
    final String name() {
        return name;
    }

    /** The absolute path of that name. */
    public final String path() {
        return directory == null ? "/" : directory.path(name);
    }

    final void entered(Directory in, String as) {
        directory = in;
        name = as;
    }

    /** Tells who watches its directory; {@code event} is a constant of {@link Inotify}. What has no name is in none. */
    final void happened(int event) {
        if (directory != null && links > 0) {
            directory.happened(event, name);
        }
    }

    /** The bits of {@code st_mode} that say what this is. */
    abstract int type();

    /** {@code st_size}. */
    public abstract long size();

    /** Returns whether it is a directory. */
    public final boolean isDirectory() {
        return this instanceof Directory;
    }

    /** Unique on its disk. */
    public final long number() {
        return number;
    }

    /** {@code st_mode}. */
    public final int mode() {
        return type() | permissions;
    }

    final int permissions() {
        return permissions;
    }

    /** User id of the owner. */
    public final int user() {
        return user;
    }

    /** Group id. */
    public final int group() {
        return group;
    }

    /** Number of names; 0 when only open descriptors are left. */
    public final int links() {
        return links;
    }

    /** Last access; see {@link #looked}. */
    public final long accessed() {
        return accessed;
    }

    /** Somebody reads it. As {@code relatime}, the default of Linux: only the first access after a change counts, or after a day. */
    public final void looked(long now) {
        if (accessed <= modified || accessed <= changed || now - accessed >= DAY) {
            accessed = now;
        }
    }

    /** Last change of the content. */
    public final long modified() {
        return modified;
    }

    /** Last change of the inode. */
    public final long changed() {
        return changed;
    }

    /** Whether it is still as the host has it: no call can set the time of its last change. */
    final boolean untouched() {
        return changed == Overlay.HOST_TIME;
    }

    /** The extended attributes, by name. */
    public final SortedMap<String, byte[]> extended() {
        return Collections.unmodifiableSortedMap(extended);
    }

    /** {@code setxattr(2)}, or {@code removexattr(2)} if the value is null: 0 or a negated errno. */
    public final int extend(String attribute, byte @Nullable [] value, long now) {
        if (value == null && (extended.isEmpty() || extended.remove(attribute) == null)) {
            return -Errno.ENODATA;
        }
        if (value != null) {
            extended = extended.isEmpty() ? new TreeMap<>() : extended;
            extended.put(attribute, value);
        }
        changed = now;
        return 0;
    }

    /** When it was made. */
    public final long born() {
        return born;
    }

    final void linked(long now) {
        links++;
        changed = now;
    }

    final void unlinked(long now) {
        links--;
        changed = now;
    }

    final void written(long now) {
        modified = now;
        changed = now;
    }

    final void renamed(long now) {
        changed = now;
    }

    final void set(int newPermissions, long newAccessed, long newModified, long now) {
        permissions = newPermissions;
        accessed = newAccessed;
        modified = newModified;
        changed = now;
    }
}
