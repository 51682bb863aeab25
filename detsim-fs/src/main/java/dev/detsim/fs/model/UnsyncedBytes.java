package dev.detsim.fs.model;

import dev.detsim.fs.model.Losses.Range;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * What has happened to the bytes and the length of a file since they were last durable, as steps that can be taken back. A page
 * may have reached the disk after any of them, before or after other pages and the length.
 */
final class UnsyncedBytes {
    private final Content content;
    private final List<Step> steps = new ArrayList<>(0);
    /** What the disk has of pages that could not be written, by their number: the kernel takes them for written. */
    private final TreeMap<Long, Page> unwritten = new TreeMap<>();
    private long durableSize;

    UnsyncedBytes(Content content) {
        this.content = content;
    }

    /**
     * One step, within a page unless it cuts.
     *
     * @param order     its place among the changes of the disk
     * @param from      the first byte that it changed
     * @param to        the end of these bytes
     * @param former    what was there
     * @param size      the length after it
     * @param journaled whether the file system records the new length at once, and not when the bytes are written back
     */
    record Step(long order, long from, long to, Former former, long size, boolean journaled) {
        boolean cuts() {
            return journaled && from < to;
        }

        /** Whether it has written to a page that has some of these bytes. */
        boolean changes(long first, long end) {
            return !journaled && from < end && from / Content.PAGE >= first / Content.PAGE;
        }

        private Step atLeast(long length) {
            return size >= length ? this : new Step(order, from, to, former, length, journaled);
        }
    }

    /** Former bytes of a file. */
    @FunctionalInterface
    interface Former {
        /** Puts those from {@code position} on; what it leaves out is zeros. */
        void read(long position, ByteBuffer to);
    }

    boolean isEmpty() {
        return steps.isEmpty() && unwritten.isEmpty();
    }

    /** Returns why a power failure could lose bytes of the file now. */
    Losses.Cause causeOfLoss(SyncProgress progress) {
        return unwritten.isEmpty() ? progress.cause()
                : steps.isEmpty() ? Losses.Cause.DISK_FAULT : Losses.Cause.EITHER;
    }

    private void add(Step step, long sizeBefore) {
        if (steps.isEmpty()) {
            durableSize = sizeBefore;
        }
        steps.add(step);
    }

    /** Writes; the count or a negated errno. */
    int write(long order, long position, ByteBuffer from) {
        long size = content.size();
        Former former = content.former(position, from.remaining());
        int n = content.write(position, from);
        for (long at = position, end = position + n; at < end;) {
            long next = Math.min(end, (at / Content.PAGE + 1) * Content.PAGE);
            add(new Step(order, at, next, former, Math.max(size, next), false), size);
            at = next;
        }
        return n;
    }

    /** Cuts or extends. */
    void truncate(long order, long newSize) {
        long size = content.size();
        if (newSize != size) {
            Former former = newSize < size ? content.beyond(newSize) : Content.NOTHING;
            add(new Step(order, Math.min(newSize, size), size, former, newSize, true), size);
        }
        content.truncate(newSize);
    }

    /** The length as it is now becomes durable before any later change of a name. */
    void allocate(long order) {
        if (!steps.isEmpty()) {
            steps.add(new Step(order, 0, 0, Content.NOTHING, content.size(), true));
        }
    }

    /** All is durable. */
    void sync() {
        if (!steps.isEmpty()) {
            steps.forEach(step -> unwritten.remove(step.from / Content.PAGE));
            steps.clear();
            durableSize = content.size();
            content.forgetTail();
        }
    }

    /**
     * The pages with the bytes from {@code from} on, and before {@code to}, are durable, and with them the length that is needed to
     * read them. If the file was cut, all is durable: kinder than Linux.
     */
    void sync(long from, long to) {
        boolean all = from == 0 && to >= content.size();
        if (all || steps.stream().allMatch(step -> step.changes(from, to)) || steps.stream().anyMatch(Step::cuts)) {
            sync();
        } else {
            steps.forEach(step -> forget(step, from, to));
            steps.removeIf(step -> step.changes(from, to) || step.journaled);
            steps.replaceAll(step -> step.atLeast(durableSize));
            content.forgetTail();
        }
    }

    private void forget(Step step, long from, long to) {
        if (step.journaled) {
            durableSize = Math.max(durableSize, step.size);
        } else if (step.changes(from, to)) {
            unwritten.remove(step.from / Content.PAGE);
            durableSize = Math.max(durableSize, step.to);
        }
    }

    /** The pages with these bytes could not be written; the kernel tells that once, and will not try again. */
    void lose(long from, long to) {
        unwritten.putAll(pagesOnDisk(steps.stream().filter(step -> step.changes(from, to))
                .map(step -> step.from / Content.PAGE).filter(page -> !unwritten.containsKey(page)).toList()));
        steps.removeIf(step -> step.changes(from, to));
        if (steps.stream().allMatch(Step::journaled)) {
            steps.clear();
        }
    }

    /** A page that is to be written goes to the place of another, if there is one; the kernel takes both for what they should be. */
    void misdirect(long from, long to, IntUnaryOperator below) {
        List<Long> written = steps.stream().filter(step -> step.changes(from, to))
                .map(step -> step.from / Content.PAGE).distinct().toList();
        int pages = (int) ((content.size() + Content.PAGE - 1) / Content.PAGE);
        if (!written.isEmpty()) {
            long page = written.get(below.applyAsInt(written.size()));
            long place = pages < 2 ? page : (page + 1 + below.applyAsInt(pages - 1)) % pages;
            Map<Long, Page> before = pagesOnDisk(List.of(page));
            sync(from, to);
            unwritten.put(place, content.copy(page * Content.PAGE, Content.PAGE));
            unwritten.putAll(before);
        }
    }

    /** Returns the durable form of the pages with these numbers. */
    private Map<Long, Page> pagesOnDisk(List<Long> numbers) {
        Map<Long, Page> pages = new TreeMap<>();
        numbers.forEach(
                number -> pages.computeIfAbsent(number, _ -> content.copy(number * Content.PAGE, Content.PAGE)));
        for (Step step : steps.reversed()) {
            Page page = !step.cuts() && step.from < step.to ? pages.get(step.from / Content.PAGE) : null;
            if (page != null) {
                ByteBuffer former = ByteBuffer.allocate((int) (step.to - step.from));
                step.former.read(step.from, former);
                page.write((int) (step.from % Content.PAGE), former.capacity(), former.clear());
            }
        }
        return pages;
    }

    /** What happened before {@code order} is durable. */
    void writtenBack(long order) {
        int done = stepsBefore(order);
        if (done == steps.size()) {
            sync();
        } else if (done > 0) {
            durableSize = steps.get(done - 1).size;
            steps.subList(0, done).clear();
        }
    }

    int stepsBefore(long order) {
        int n = 0;
        while (n < steps.size() && steps.get(n).order < order) {
            n++;
        }
        return n;
    }

    /** Chooses what the disk has: lengths as recorded before {@code journal}, and of the rest what chance says. Changes nothing. */
    LostBytes draw(long journal, CrashRules rules, boolean torn, Chance chance) {
        return new LostBytes(steps, durableSize, stepsBefore(journal), rules).draw(torn, chance);
    }

    /** Returns a hash of what a loss would leave. */
    long signature(LostBytes loss) {
        return loss.signature(content);
    }

    /** Leaves what was chosen, and returns the parts that are older than they were. */
    List<Range> powerLost(LostBytes loss) {
        List<Range> undone = loss.undo(content);
        steps.forEach(step -> unwritten.remove(step.from / Content.PAGE));
        steps.clear();
        unwritten.forEach((page, onDisk) -> undone.add(losePage(page, onDisk)));
        unwritten.clear();
        return undone;
    }

    private Range losePage(long page, Page onDisk) {
        int n = Math.clamp(content.size() - page * Content.PAGE, 0, Content.PAGE);
        ByteBuffer bytes = ByteBuffer.allocate(n);
        onDisk.read(0, n, bytes);
        content.restore(page * Content.PAGE, bytes.flip());
        return new Range(page * Content.PAGE, page * Content.PAGE + n);
    }
}
