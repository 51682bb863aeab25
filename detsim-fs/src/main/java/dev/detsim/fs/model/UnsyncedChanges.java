package dev.detsim.fs.model;

import java.util.ArrayList;
import java.util.List;

/** What has happened to a disk and is not durable yet. Until the power is lost that is no more than a list. */
final class UnsyncedChanges {
    /** The kernel looks for old changes that often, in nanoseconds: they are durable when it has seen them twice. */
    private static final long WRITE_BACK = 30_000_000_000L;
    /** After so many changes it looks at once. */
    private static final int MOST = 4096;
    private final CrashRules rules;
    private final List<RegularFile> files = new ArrayList<>();
    private List<NameChange> names = new ArrayList<>();
    private long next;
    private long committed;
    private long seen;
    private long lookedAt;

    /**
     * A change of names that may be lost.
     *
     * @param number its place among the changes of the disk
     * @param change how to undo it
     */
    record NameChange(long number, Change.OfNames change) {
    }

    UnsyncedChanges(CrashRules rules) {
        this.rules = rules;
    }

    /** Makes a change and notes how to undo it. */
    int make(Change change, long now) {
        if (next - seen >= MOST) {
            look();
        }
        long number = next++;
        return switch (change) {
            case Change.OfBytes ofBytes -> make(change, ofBytes.file(), number, now);
            case Change.OfNames ofNames -> make(ofNames, number, now);
            case Change.SetAttributes _ -> change.make(number, now);
        };
    }

    private int make(Change change, RegularFile file, long number, long now) {
        boolean durable = file.unsynced().isEmpty();
        int result = change.make(number, now);
        if (durable && !file.unsynced().isEmpty()) {
            files.add(file);
            file.syncProgress().forgetWrites();
        }
        return result;
    }

    private int make(Change.OfNames change, long number, long now) {
        if (rules.allocates() && change instanceof Change.Rename(_, RegularFile file, Place to) && to.inode() != null) {
            file.unsynced().allocate(number);
        }
        names.add(new NameChange(number, change));
        return change.make(number, now);
    }

    // ---- what becomes durable

    /** A part of a file is forced, or the names in a directory. */
    void sync(Inode inode, long from, long to) {
        if (inode instanceof RegularFile file && !file.unsynced().isEmpty()) {
            file.unsynced().sync(from, to);
            if (file.unsynced().isEmpty()) {
                files.remove(file);
            }
        }
        if (rules.journal()) {
            names.clear();
            committed = next;
        } else if (!names.isEmpty()) {
            names = new ForcedNames(names, rules).without(inode);
        }
    }

    /** Everything is. */
    void syncAll() {
        seen = next;
        look();
    }

    /** The time is now {@code time}, in nanoseconds since any moment. To be called before each change. */
    void age(long time) {
        if (time - lookedAt >= WRITE_BACK) {
            seen = time - lookedAt >= 2 * WRITE_BACK ? next : seen;
            lookedAt = time;
            look();
        }
    }

    /** Writes back what was there at the last look. */
    private void look() {
        files.forEach(file -> file.unsynced().writtenBack(seen));
        files.removeIf(file -> file.unsynced().isEmpty());
        names.removeIf(change -> change.number < seen);
        committed = Math.max(committed, seen);
        seen = next;
    }

    // ---- the loss of power

    private long journalEnd(Chance chance) {
        return committed + chance.between(0, (int) (next - committed));
    }

    /**
     * The choices of a power failure that concern the whole disk.
     *
     * @param journal the number of the first change that the journal has lost
     * @param undone  the lost changes of names, the latest first
     * @param torn    the index of the file whose pages may be torn; the number of files for none
     */
    record DiskLoss(long journal, List<Change.OfNames> undone, int torn) {
    }

    /** Returns the files with bytes that are not durable. */
    List<RegularFile> files() {
        return files;
    }

    DiskLoss drawDisk(Chance chance) {
        long journal = journalEnd(chance);
        List<Change.OfNames> undone = new ArrayList<>();
        for (NameChange name : names.reversed()) {
            if (rules.namesApart() ? chance.between(0, 1) == 0 : name.number >= journal) {
                undone.add(name.change);
            }
        }
        return new DiskLoss(journal, undone, rules.tears() ? chance.between(0, files.size()) : files.size());
    }

    /** Chooses what the file with this index loses. Call for each file in turn, after {@link #drawDisk}. */
    LostBytes drawFile(int index, DiskLoss disk, Chance chance) {
        return files.get(index).unsynced().draw(rules.namesApart() ? journalEnd(chance) : disk.journal, rules,
                index == disk.torn, chance);
    }

    /** Returns a key that is equal for two losses if {@link #drawFile} has the same choices after both. */
    List<Integer> fileKey(int index, DiskLoss disk) {
        return List.of(index, rules.namesApart() ? 0 : files.get(index).unsynced().stepsBefore(disk.journal),
                index == disk.torn ? 1 : 0);
    }

    /** Undoes what was lost. All that is there now is durable. */
    Losses powerLost(Chance chance) {
        Losses lost = new Losses();
        DiskLoss disk = drawDisk(chance);
        disk.undone.forEach(lost::undo);
        for (int i = 0; i < files.size(); i++) {
            RegularFile file = files.get(i);
            long size = file.size();
            Losses.Cause cause = file.unsynced().causeOfLoss(file.syncProgress());
            lost.bytes(file, size, file.unsynced().powerLost(drawFile(i, disk, chance)), cause);
        }
        names.clear();
        files.clear();
        committed = next;
        return lost;
    }
}
