package dev.detsim.core.value;

import dev.detsim.core.trace.Recorder.Numbered;
import dev.detsim.core.value.RawAccess.Operands;
import java.lang.DetsimAccessTrace.Kind;
import java.lang.DetsimAccessTrace.Site;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the accesses from which a failure report selects its causal chain: those around each disturbance, the last
 * ones, and the last writes to the variables that these use. Memory use is bounded, however long the run is. To be used in real mode.
 */
public final class AccessLog {
    /** Takes the place of a thread number for a fault. */
    public static final long NO_THREAD = -1;
    private static final int PER_THREAD = 64;
    private static final int WRITES_PER_SITE = 8;
    private static final int OF_ALL_THREADS = 512;
    private static final int MOST_THREADS = 64;
    private static final int AFTER_RESUMING = 2_048;
    private static final int MOST_WINDOWS = 4;
    private final Deque<RawAccess> recent = new ArrayDeque<>();
    /** By thread number, the least recently active thread first. */
    private final Map<Long, Deque<RawAccess>> threads = new LinkedHashMap<>(16, 0.75f, true);
    private final Deque<Window> windows = new ArrayDeque<>();
    /** The last writes of each instruction, by its site. */
    private final Map<Site, Deque<RawAccess>> writes = new LinkedHashMap<>();
    private List<RawAccess> beforeFailure = List.of();
    private long serial;

    /** The accesses of a delayed thread before and after its delay, the first and last accesses of other threads during it, and those that follow. */
    private final class Window {
        private final long thread;
        private final List<RawAccess> kept;
        private int during;
        private int after;
        private int sinceResuming;

        Window(long thread) {
            this.thread = thread;
            kept = new ArrayList<>(thread == NO_THREAD ? recent : of(thread));
        }

        void add(long by, RawAccess access) {
            if (by == thread && after == 0) {
                kept.addAll(recent);
            }
            boolean isSoonAfter = after > 0 && sinceResuming < AFTER_RESUMING;
            if (isSoonAfter || (by == thread ? after < PER_THREAD : after == 0 && during < OF_ALL_THREADS)) {
                kept.add(access);
                sinceResuming += isSoonAfter ? 1 : 0;
                after += by == thread ? 1 : 0;
                during += by == thread ? 0 : 1;
            }
        }
    }

    /** Adds an access by the thread with this number; {@code position} is the number of trace events so far. */
    public void add(long thread, long position, Write.At at, Site site, Operands operands) {
        Deque<RawAccess> own = of(thread);
        RawAccess last = own.peekLast();
        boolean returns = last != null && last.site() == site && last.operands().result() == DetsimAccessTrace.PENDING
                && operands.result() != DetsimAccessTrace.PENDING;
        if (returns) {
            own.removeLast();
        }
        // A call that returns at once replaces its pending record, which has the same serial number.
        long number = returns && last.serial() == serial - 1 ? serial - 1 : serial++;
        RawAccess access = new RawAccess(position, number, at, site, operands, origin(own, site, operands));
        append(own, access, PER_THREAD);
        if (site.isWrite && operands.result() != DetsimAccessTrace.PENDING) {
            append(writes.computeIfAbsent(site, _ -> new ArrayDeque<>()), access, WRITES_PER_SITE);
        }
        if (site.kind != Kind.FINAL_FIELD) {
            append(recent, access, OF_ALL_THREADS);
            windows.forEach(window -> window.add(thread, access));
        }
    }

    /** Starts a window for a fault, or for the thread with this number, which is delayed or preempted now. */
    public void disturbed(long thread) {
        append(windows, new Window(thread), MOST_WINDOWS);
    }

    /** Keeps the accesses that have led to a failure. */
    public void failing() {
        beforeFailure = latest();
    }

    /** Returns the latest accesses, of all threads and of each, with the earlier writes to their objects. */
    private List<RawAccess> latest() {
        List<RawAccess> latest = new ArrayList<>(recent);
        threads.values().forEach(latest::addAll);
        var byClass = latest.stream().collect(Collectors.groupingBy(AccessLog::targetClass));
        List<RawAccess> earlier = writes.values().stream().flatMap(Deque::stream)
                .filter(write -> byClass.getOrDefault(targetClass(write), List.of()).stream()
                        .anyMatch(write::hasSameVariable))
                .toList();
        latest.addAll(earlier);
        return latest;
    }

    /** Stands in for the identity hash of the target, which only the program may ask for. */
    private static String targetClass(RawAccess access) {
        Object target = access.operands().target();
        return target == null ? "" : target.getClass().getName();
    }

    private Deque<RawAccess> of(long thread) {
        Deque<RawAccess> own = threads.computeIfAbsent(thread, _ -> new ArrayDeque<>());
        if (threads.size() > MOST_THREADS) {
            threads.remove(threads.keySet().iterator().next());
        }
        return own;
    }

    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    private static @Nullable RawAccess origin(Deque<RawAccess> own, Site site, Operands operands) {
        Object target = site.kind == Kind.HANDLE ? operands.arguments().getFirst() : operands.target();
        for (RawAccess earlier : own.reversed()) {
            if (target != null && earlier.operands().result() == target && earlier.operands().target() != target) {
                return earlier.withoutOrigin();
            }
        }
        return null;
    }

    private static <T> void append(Deque<T> last, T element, int most) {
        if (last.size() == most) {
            last.removeFirst();
        }
        last.addLast(element);
    }

    /** Returns the accesses that were kept, in their order. */
    public List<Numbered> events(ValueText texts, FieldHandles handles) {
        Map<Long, RawAccess> all = new TreeMap<>();
        List<RawAccess> kept = latest();
        windows.forEach(window -> kept.addAll(window.kept));
        kept.addAll(beforeFailure);
        kept.forEach(access -> access.showValues(texts, handles));
        kept.stream().filter(access -> access.site().kind != Kind.FINAL_FIELD)
                .forEach(access -> all.merge(access.serial(), access,
                        (one, other) -> one.operands().result() == DetsimAccessTrace.PENDING ? other : one));
        return all.values().stream().map(access -> new Numbered(access.position(), access.event(texts, handles)))
                .toList();
    }
}
