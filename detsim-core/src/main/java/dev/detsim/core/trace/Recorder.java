package dev.detsim.core.trace;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Records the events that tell the story of a run: all faults, starts and ends of processes, the last lines that each
 * node printed, and the last events of each other kind. Of events that are alike, such as the looks of a thread that
 * waits for something, the last is kept and the others are counted, but not of writes to fields. A file may get all of them.
 */
public final class Recorder {
    private static final int LAST = 10;
    private static final int LINES_A_NODE = 20;
    private static final int CUSTOM_EVENTS = 50;
    /** How many writes to fields are kept. */
    public static final int WRITES = 200;
    private final Map<String, ArrayDeque<Numbered>> kept = new TreeMap<>();
    private final Optional<EventFile> file;

    private long count;

    /** An event, with the number of events before it. */
    public record Numbered(long number, TraceEvent event) {
        boolean isLike(TraceEvent other) {
            return event.payload().equals(other.payload()) && event.thread().equals(other.thread())
                    && event.node().equals(other.node());
        }
    }

    /** Nothing yet. */
    public Recorder(RecordingPlan plan) {
        file = plan.file().map(EventFile::new);

    }

    /** Takes an event. */
    public void add(TraceEvent event) {
        file.ifPresent(f -> f.add(event));
        if (event.kind() == Kind.PACKET || event.kind() == Kind.SYMPTOM) {
            return;
        }
        ArrayDeque<Numbered> events = kept.computeIfAbsent(group(event), _ -> new ArrayDeque<>());
        int times = isKept(event.kind()) || event.kind() == Kind.WRITE || event.kind() == Kind.INTEGRATION ? 1
                : 1 + removed(events, event);
        if (events.size() == most(event.kind())) {
            events.removeFirst();
        }
        events.addLast(new Numbered(count, event.repeated(times)));

        count++;
    }

    private static String group(TraceEvent event) {
        return switch (event.payload()) {
            case Payload.Message _ -> "MESSAGE";
            case Payload.ValueSent _ -> "VALUE";
            case Payload.Custom custom -> custom.isHighlighted() ? "HIGHLIGHT" : "CUSTOM";
            default -> event.kind() == Kind.OUTPUT ? event.kind() + event.node() : event.kind().name();
        };
    }

    /** How often the event has happened since it was last forgotten. */
    private static int removed(ArrayDeque<Numbered> events, TraceEvent event) {
        int times = 0;
        for (Iterator<Numbered> all = events.iterator(); all.hasNext();) {
            Numbered one = all.next();
            if (one.isLike(event)) {
                times = one.event.times();
                all.remove();
            }
        }
        return times;
    }

    private static boolean isKept(Kind kind) {
        return most(kind) == Integer.MAX_VALUE;
    }

    private static int most(Kind kind) {
        return switch (kind) {
            case FAULT, PROCESS -> Integer.MAX_VALUE;
            case OUTPUT -> LINES_A_NODE;
            case WRITE -> WRITES;
            case INTEGRATION -> CUSTOM_EVENTS;
            default -> LAST;
        };
    }

    /** Returns the events that were kept, in the order in which they happened. */
    public List<TraceEvent> events() {
        Map<Long, TraceEvent> ordered = new TreeMap<>();
        kept.values().forEach(events -> events.forEach(event -> ordered.put(event.number, event.event)));
        return List.copyOf(ordered.values());
    }

    /** The number of events. */
    public long count() {
        return count;
    }

    /** There are no more events. */
    public void close(Supplier<Ending> ending) {
        file.ifPresent(f -> f.close(ending.get()));
    }
}
