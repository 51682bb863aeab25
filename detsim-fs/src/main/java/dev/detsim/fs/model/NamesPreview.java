package dev.detsim.fs.model;

import dev.detsim.core.random.Draws;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The names that a disk would have after some changes were lost. The disk itself stays as it is. */
final class NamesPreview implements Names {
    /** The entries that differ from those of the disk, by the number of their directory. An empty one is gone. */
    private final Map<Long, Map<String, Optional<Inode>>> changed = new TreeMap<>();
    private final Set<Long> reachable = new TreeSet<>();
    private long signature;

    NamesPreview(Directory root, List<Change.OfNames> undone) {
        undone.forEach(change -> change.undo(this));
        visit(root);
    }

    /** Returns a hash of all paths, and of what each stands for. */
    long signature() {
        return signature;
    }

    /** Returns whether some path leads to a file. */
    boolean has(Inode file) {
        return reachable.contains(file.number());
    }

    @Override
    public boolean take(Place at, Inode entered) {
        boolean isThere = get(at).filter(inode -> inode == entered).isPresent();
        if (isThere) {
            entries(at.parent()).put(at.name(), Optional.empty());
        }
        return isThere;
    }

    @Override
    public void giveBack(Place at, Inode removed) {
        if (get(at).isEmpty()) {
            entries(at.parent()).put(at.name(), Optional.of(removed));
        }
    }

    private Optional<Inode> get(Place at) {
        return entries(at.parent()).getOrDefault(at.name(), Optional.ofNullable(at.parent().known().get(at.name())));
    }

    private Map<String, Optional<Inode>> entries(Directory directory) {
        return changed.computeIfAbsent(directory.number(), _ -> new TreeMap<>());
    }

    private void visit(Directory directory) {
        var own = changed.getOrDefault(directory.number(), Map.of());
        directory.known().forEach((name, inode) -> {
            if (!own.containsKey(name)) {
                add(directory, name, inode);
            }
        });
        own.forEach((name, inode) -> inode.ifPresent(present -> add(directory, name, present)));
    }

    private void add(Directory directory, String name, Inode inode) {
        signature += Draws.mix(Draws.key(directory.number(), name) + Draws.mix(inode.number()));
        if (reachable.add(inode.number()) && inode instanceof Directory below) {
            visit(below);
        }
    }
}
