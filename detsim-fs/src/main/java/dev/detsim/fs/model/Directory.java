package dev.detsim.fs.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A directory. Names that nobody has asked for yet are those of the host's directory under it, if there is one; what was
 * removed from there is kept as a whiteout.
 */
final class Directory extends Inode {
    private final TreeMap<String, Inode> entries = new TreeMap<>();
    private final Set<String> whiteouts = new TreeSet<>();
    private final @Nullable Underlay underlay;
    private final List<Inotify> watchers = new ArrayList<>(0);

    /** A directory that nobody has put anywhere is its own parent, as the root is. */
    Directory(long number, int permissions, long now, @Nullable Underlay underlay) {
        super(number, permissions, now);
        this.underlay = underlay;
    }

    /** The host's directory under a directory. */
    interface Underlay {
        /** A new inode for the host's entry of this name, or null. */
        @Nullable
        Inode look(String name);

        /** The names in the host's directory. */
        Set<String> names();

        /** Returns whether the entries can change at any time, so that the directory must not keep them. */
        default boolean isLive() {
            return false;
        }
    }

    Directory parent() {
        Directory parent = directory();
        return parent == null ? this : parent;
    }

    /** The absolute path of an entry. */
    String path(String entry) {
        String path = path();
        return path.equals("/") ? path + entry : path + "/" + entry;
    }

    @Nullable
    Inode get(String entry) {
        Inode inode = entries.get(entry);
        if (inode == null && underlay != null && !whiteouts.contains(entry)) {
            inode = underlay.look(entry);
            if (inode != null && underlay.isLive()) {
                inode.entered(this, entry);
            } else if (inode != null) {
                enter(entry, inode);
            }
        }
        return inode;
    }

    void put(String entry, Inode inode, long now) {
        enter(entry, inode);
        written(now);
    }

    /** Puts an entry that has always been there. */
    void enter(String entry, Inode inode) {
        entries.put(entry, inode);
        inode.entered(this, entry);
    }

    void remove(String entry, long now) {
        leave(entry);
        written(now);
    }

    /** Takes out an entry as if it had never been there. */
    void leave(String entry) {
        entries.remove(entry);
        hide(entry);
    }

    /** Those who watch it. */
    List<Inotify> watchers() {
        return watchers;
    }

    /** Tells them; {@code event} is a constant of {@link Inotify}. */
    void happened(int event, String entry) {
        for (Inotify watcher : watchers) {
            watcher.happened(this, event, entry);
        }
    }

    /** Ends all watches of a directory that was removed. */
    void gone() {
        List.copyOf(watchers).forEach(watcher -> watcher.gone(this));
    }

    /** Makes the host's entry of this name invisible. */
    void hide(String entry) {
        if (underlay != null) {
            whiteouts.add(entry);
        }
    }

    /** The names in it, sorted. */
    Set<String> names() {
        if (underlay == null) {
            return Collections.unmodifiableSet(entries.keySet());
        }
        Set<String> names = new TreeSet<>(underlay.names());
        names.removeAll(whiteouts);
        names.addAll(entries.keySet());
        return names;
    }

    /** The entries that somebody has asked for or made, sorted. */
    SortedMap<String, Inode> known() {
        return Collections.unmodifiableSortedMap(entries);
    }

    boolean isEmpty() {
        return names().isEmpty();
    }

    /** Whether this is {@code other} or lies somewhere in it. */
    boolean isWithin(Directory other) {
        Directory at = this;
        while (at != other && at.parent() != at) {
            at = at.parent();
        }
        return at == other;
    }

    @Override
    int type() {
        return 040000;
    }

    @Override
    public long size() {
        return 4096;
    }
}
