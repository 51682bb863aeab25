package dev.detsim.fs.model;

import dev.detsim.core.random.Draws;
import dev.detsim.fs.model.Losses.Range;
import dev.detsim.fs.model.UnsyncedBytes.Former;
import dev.detsim.fs.model.UnsyncedBytes.Step;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a loss of power does to a file: its bytes are those after one of the steps, but for a run of sectors and any single pages that
 * are older, and its length is one that the file system had recorded.
 */
final class LostBytes {
    private static final int SECTOR = 512;
    private static final int PAGE = Content.PAGE;
    /** Maximum number of bytes that a signature holds in memory at once. */
    private static final int WINDOW = 1 << 22;
    private final List<Step> steps;
    private final long durableSize;
    private final int recorded;
    private final CrashRules rules;
    private int newest;
    private long size;
    private int older;
    private long from;
    private long to;
    /** The number of steps that have reached a page, for the pages that were chosen one by one, as sorted {@linkplain #key keys}. */
    private long[] pages = {};

    /** Of these steps the file system has recorded so many. */
    LostBytes(List<Step> steps, long durableSize, int recorded, CrashRules rules) {
        this.steps = steps;
        this.durableSize = durableSize;
        this.recorded = recorded;
        this.rules = rules;
    }

    /** Decides what survives; {@code torn} says whether a page may be written in part. */
    LostBytes draw(boolean torn, Chance chance) {
        int cut = 0;
        int least = 0;
        for (int i = 0; i < recorded; i++) {
            cut = steps.get(i).cuts() ? i + 1 : cut;
            least = steps.get(i).journaled() ? i + 1 : least;
        }
        newest = chance.between(least, steps.size());
        size = sizeAfter(Math.min(newest, recorded));
        older = chance.between(cut, newest);
        boolean bytesFirst = !rules.lengthFirst() && size > sizeAfter(cut);
        long limit = bytesFirst ? (size - 1) / PAGE * PAGE : Long.MAX_VALUE;
        if (older < newest) {
            drawRun(torn ? SECTOR : PAGE, limit, chance);
        }
        drawPages(cut, limit, chance.ofPages());
        return this;
    }

    /** Lets each page before {@code limit} be written back on its own, after any step from {@code first} on. */
    private void drawPages(int first, long limit, Chance chance) {
        boolean hasSeveral = writes(first, limit).map(LostBytes::pageOf).distinct().limit(2).count() > 1;
        // The middle value is the rarest one for a seed.
        if (hasSeveral && chance.between(0, 2) == 1) {
            long[] writes = writes(first, limit).sorted().toArray();
            int count = 0;
            for (int start = 0, end = 0; start < writes.length; start = end) {
                while (end < writes.length && pageOf(writes[end]) == pageOf(writes[start])) {
                    end++;
                }
                int kept = start + chance.between(0, end - start);
                writes[count++] = kept == end ? key(pageOf(writes[start]), newest) : writes[kept];
            }
            pages = Arrays.copyOf(writes, count);
        }
    }

    /** Returns the keys of the steps from {@code first} on that have written before {@code limit}. */
    private LongStream writes(int first, long limit) {
        return IntStream.range(first, newest).filter(i -> !steps.get(i).journaled() && steps.get(i).from() < limit)
                .mapToLong(i -> key(steps.get(i).from() / PAGE, i));
    }

    /** Packs a page and a step into a number that sorts by page. A map would not fit in the heap for a large file. */
    private static long key(long page, int step) {
        return page << Integer.SIZE | step;
    }

    private static long pageOf(long key) {
        return key >>> Integer.SIZE;
    }

    /** Returns the number of steps that have reached a page. */
    private int stepsOf(long page) {
        int found = Arrays.binarySearch(pages, key(page, 0));
        int index = found < 0 ? -found - 1 : found;
        return index < pages.length && pageOf(pages[index]) == page ? (int) pages[index] : newest;
    }

    /** Returns a hash of the length and the bytes that {@link #undo} would leave, without changing the file. */
    long signature(Content content) {
        long[] freed = freedBefore();
        long hash = Draws.mix(size);
        for (long start = firstChangeFrom(0); start < size; start = firstChangeFrom(start + WINDOW)) {
            for (var sector : sectors(content, start, Math.min(start + WINDOW, size), freed).entrySet()) {
                byte[] bytes = sector.getValue();
                Arrays.fill(bytes, (int) Math.min(SECTOR, size - sector.getKey() * SECTOR), SECTOR, (byte) 0);
                for (LongBuffer words = ByteBuffer.wrap(bytes).asLongBuffer(); words.hasRemaining();) {
                    hash = Draws.mix(hash + words.get()) + 1;
                }
            }
        }
        return hash;
    }

    /** Returns the start of the first sector from {@code position} on that a step has changed, or {@code Long.MAX_VALUE}. */
    private long firstChangeFrom(long position) {
        long first = Long.MAX_VALUE;
        for (Step step : steps) {
            if (Math.max(step.from(), position) < step.to()) {
                first = Math.min(first, Math.max(step.from(), position) / SECTOR * SECTOR);
            }
        }
        return first;
    }

    /** Returns the changed sectors in a range by their numbers, as {@link #undo} would leave them. */
    private TreeMap<Long, byte[]> sectors(Content content, long start, long end, long[] freed) {
        TreeMap<Long, byte[]> sectors = new TreeMap<>();
        for (int i = steps.size() - 1; i >= 0; i--) {
            Step step = steps.get(i);
            long last = Math.min(step.to(), end);
            for (long at = Math.max(step.from(), start); at < last; at = (at / SECTOR + 1) * SECTOR) {
                byte[] bytes = sectors.computeIfAbsent(at / SECTOR, sector -> read(content, sector));
                if (at >= freed[i] || i >= version(at)) {
                    int length = (int) (Math.min(step.to(), (at / SECTOR + 1) * SECTOR) - at);
                    former(step.former(), at, length).get(bytes, (int) (at % SECTOR), length);
                }
            }
        }
        return sectors;
    }

    /** Returns whether a write survives only in part, although the file is long enough for the rest. */
    boolean tearsAWrite() {
        return from < to && steps.subList(older, newest).stream().anyMatch(step -> LongStream.of(from, to)
                .anyMatch(edge -> step.from() < edge && edge < Math.min(step.to(), size)));
    }

    /** Returns the number of sectors that {@link #signature} looks at, and at least 1. */
    long cost() {
        return 1 + steps.stream().mapToLong(step -> 1 + (step.to() - step.from()) / SECTOR).sum();
    }

    private static byte[] read(Content content, long sector) {
        ByteBuffer bytes = ByteBuffer.allocate(SECTOR);
        content.read(sector * SECTOR, bytes);
        return bytes.array();
    }

    private long sizeAfter(int step) {
        return step == 0 ? durableSize : steps.get(step - 1).size();
    }

    /** A run of units that are older than the rest, before {@code limit}. */
    private void drawRun(int unit, long limit, Chance chance) {
        long first = Long.MAX_VALUE;
        long last = 0;
        for (Step step : steps.subList(older, newest)) {
            if (step.from() < step.to()) {
                first = Math.min(first, step.from() / unit);
                last = Math.max(last, (Math.min(step.to(), limit) + unit - 1) / unit);
            }
        }
        if (first < last) {
            int begin = chance.between(0, (int) (last - first - 1));
            from = (first + begin) * unit;
            to = (first + chance.between(begin + 1, (int) (last - first))) * unit;
        }
    }

    /** Takes back what is lost, the latest step first: a part for each step that was undone. */
    List<Range> undo(Content content) {
        List<Range> undone = new ArrayList<>();
        long[] freed = freedBefore();
        for (int i = steps.size() - 1; i >= 0; i--) {
            undo(i, freed[i], content, undone);
        }
        content.end(size, rules.lengthFirst());
        return undone;
    }

    private void undo(int i, long freed, Content content, List<Range> undone) {
        Step step = steps.get(i);
        long first = -1;
        long end = -1;
        for (long at = step.from(); at < step.to(); at = (at / SECTOR + 1) * SECTOR) {
            if (at >= freed || i >= version(at)) {
                first = first < 0 ? at : first;
                end = Math.min(step.to(), (at / SECTOR + 1) * SECTOR);
                content.restore(at, former(step.former(), at, (int) (end - at)));
            }
        }
        if (first < end) {
            undone.add(new Range(first, end));
        }
    }

    /** New blocks are written whole or not at all. */
    private int version(long at) {
        long unit = at < pagesFor(durableSize) ? at : at / PAGE * PAGE;
        return Math.min(from <= unit && unit < to ? older : newest, stepsOf(at / PAGE));
    }

    /**
     * Returns, for each step, the position from which the file is as it was before a cut that was lost; the page that the cut goes
     * through may have its zeros.
     */
    private long[] freedBefore() {
        long[] freed = new long[steps.size()];
        long least = Long.MAX_VALUE;
        for (int i = 0; i < freed.length; i++) {
            Step cut = steps.get(i);
            if (i >= recorded && cut.cuts()) {
                least = Math.min(least, rules.tears() ? pagesFor(cut.from()) : cut.from());
            }
            freed[i] = least;
        }
        return freed;
    }

    private static long pagesFor(long size) {
        return (size + PAGE - 1) / PAGE * PAGE;
    }

    private static ByteBuffer former(Former former, long at, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        former.read(at, bytes);
        return bytes.clear();
    }
}
