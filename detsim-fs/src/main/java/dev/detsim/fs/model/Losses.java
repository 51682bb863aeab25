package dev.detsim.fs.model;

import dev.detsim.core.trace.Payload.DataLoss.LostChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What one loss of power has taken from a disk. */
public final class Losses {
    private static final int MOST_RANGES = 4;
    private final List<Name> names = new ArrayList<>();
    private final SortedMap<Long, Bytes> bytes = new TreeMap<>();
    private int changes;
    private Change.@Nullable OfNames undoing;

    /** A name that stands for something else now, or for nothing, and what it stood for. */
    private record Name(Place at, @Nullable Inode before, Change.@Nullable OfNames cause) {
        @Nullable
        Inode now() {
            return at.parent().get(at.name());
        }
    }

    /** Why bytes of a file were not durable. */
    enum Cause {
        NOT_SYNCED("the file was not fsynced"),
        JUST_WRITTEN("the power failed right after the write, before an fsync could follow"),
        OWN_SYNC_CUT_OFF("the power failed between the write and the end of its fsync"),
        LATER_SYNC_CUT_OFF("the power failed during a later fsync of the file"),
        DISK_FAULT("an injected disk fault kept it off the disk"),
        EITHER("the file was not fsynced, or an injected disk fault kept it off the disk");

        private final String words;

        Cause(String words) {
            this.words = words;
        }
    }

    /** Parts of a file, as lost by one change after the other, and how long it was. */
    private record Bytes(long size, List<Range> ranges, Cause cause) {
    }

    /** Bytes of a file, the last of which is before {@code to}. */
    record Range(long from, long to) {
        @Override
        public String toString() {
            return "%,d to %,d".formatted(from, to - 1);
        }
    }

    /** One line of the text; a greater loss comes first. */
    private record Line(String path, String words, long weight) {
    }

    Losses() {
    }

    /** Undoes a change of names that was lost, and records it as the cause for the names that it affects. */
    void undo(Change.OfNames change) {
        undoing = change;
        change.undo(new Names() {
            @Override
            public boolean take(Place at, Inode entered) {
                return at.take(entered, Losses.this);
            }

            @Override
            public void giveBack(Place at, Inode removed) {
                at.giveBack(removed, Losses.this);
            }
        });
        undoing = null;
    }

    /** A name does not stand for {@code before} any more, or is back if that is null. */
    void name(Place at, @Nullable Inode before) {
        names.add(new Name(at, before, undoing));
        changes++;
    }

    /** A file, once {@code size} bytes long, has these as they were before. */
    void bytes(RegularFile file, long size, List<Range> ranges, Cause cause) {
        if (!ranges.isEmpty() || size != file.size()) {
            bytes.put(file.number(), new Bytes(size, ranges, cause));
            changes += ranges.size();
        }
    }

    /** How many changes were lost, in whole or in part. */
    public int changes() {
        return changes;
    }

    /** A line for each name and each file that is not as it was, the greatest losses first. To be called at once. */
    public List<LostChange> describe(Disk disk) {
        List<Line> lines = new ArrayList<>();
        addNames(lines, disk);
        disk.written().forEach((path, file) -> {
            Bytes lost = bytes.get(file.number());
            if (lost != null && (lost.size != file.size() || !merged(lost.ranges, lost.size).isEmpty())) {
                lines.add(line(path, file, lost));
            }
        });
        lines.sort(Comparator.comparingLong(Line::weight).reversed().thenComparing(Line::path));
        return lines.stream().map(line -> new LostChange(line.path, line.words.strip())).toList();
    }

    private void addNames(List<Line> lines, Disk disk) {
        SortedMap<String, Name> changed = new TreeMap<>();
        names.forEach(name -> changed.putIfAbsent(path(name.at), name));
        changed.values().removeIf(name -> name.now() == name.before);
        changed.forEach((path, name) -> {
            // The line of a rename's target already names its source.
            boolean repeats = name.before == null && name.cause instanceof Change.Rename rename
                    && changed.get(path(rename.to())) instanceof Name target && target.cause == rename;
            if (!repeats) {
                lines.add(new Line(path, words(name, disk), name.before == null ? 0 : Long.MAX_VALUE));
            }
        });
    }

    private static String words(Name name, Disk disk) {
        String result = name.now() == null ? " does not exist"
                : name.before == null ? " exists again" : " is the old file again";
        String notSynced = (name.at.parent().syncProgress().isSyncing()
                ? " was lost (the power failed during the fsync of directory %s)"
                : " was lost (directory %s was not fsynced)").formatted(name.at.parent().path());
        if (name.cause == null || disk.isInMemory(name.at.parent())) {
            return result + ": it was on a file system in memory";
        }
        return result + ": " + switch (name.cause) {
            case Change.Enter _ -> "its creation" + notSynced;
            case Change.Remove _ -> "its removal" + notSynced;
            case Change.Rename(Place from, _, Place to) -> (name.at.isSame(to) ? "the rename from " + path(from)
                    : "the rename to " + path(to)) + notSynced;
        };
    }

    private static String path(Place at) {
        return at.parent().path(at.name());
    }

    private static Line line(String path, RegularFile file, Bytes lost) {
        long end = Math.min(lost.size, file.size());
        List<Range> ranges = merged(lost.ranges, end);
        String length = lost.size == file.size() ? ""
                : " has %,d bytes instead of %,d".formatted(file.size(), lost.size);
        String older = ranges.isEmpty() ? "" : (length.isEmpty() ? " has" : ", with") + " old data or zeros in bytes "
                + ranges.stream().limit(MOST_RANGES).map(Range::toString).collect(Collectors.joining(", "))
                + (ranges.size() > MOST_RANGES ? " and %,d more ranges".formatted(ranges.size() - MOST_RANGES) : "");
        String change = file.size() > lost.size ? ": a truncation was lost (" : ": a write was lost (";
        return new Line(path, length + older + change + lost.cause.words + ")",
                ranges.stream().mapToLong(range -> range.to - range.from).sum() + Math.max(0, lost.size - end));
    }

    /** The parts before {@code end}, in their order, none of which touch. */
    private static List<Range> merged(List<Range> ranges, long end) {
        List<Range> merged = new ArrayList<>();
        for (Range range : ranges.stream().sorted(Comparator.comparingLong(Range::from)).toList()) {
            long to = Math.min(range.to, end);
            Range last = merged.isEmpty() ? null : merged.getLast();
            if (last != null && range.from <= last.to) {
                merged.set(merged.size() - 1, new Range(last.from, Math.max(last.to, to)));
            } else if (range.from < to) {
                merged.add(new Range(range.from, to));
            }
        }
        return merged;
    }
}
