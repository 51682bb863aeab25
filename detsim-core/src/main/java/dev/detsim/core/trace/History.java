package dev.detsim.core.trace;

import dev.detsim.core.trace.Payload.ClientOperation.Stage;
import dev.detsim.core.trace.Recorder.Numbered;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the events from which a report builds its causal chain: all faults and process changes, the events around each of the last
 * disturbances, and those before a failure. Memory use is bounded, apart from the faults, process changes and client operations.
 */
public final class History {
    private static final int RECENT = 2_048;
    private static final int AROUND = 256;
    private static final int MOST_WINDOWS = 12;

    private final List<Numbered> landmarks = new ArrayList<>();
    /** Packets and wakeups have a lane of their own, because they would push out all other events. */
    private final List<Lane> lanes = List.of(new Lane(), new Lane());
    /** The latest event of each operation of a workload, by its number. It is needed if the operation turns out to be part of an anomaly. */
    private final Map<Integer, Numbered> operations = new TreeMap<>();
    private long count;

    private static final class Lane {
        private final Deque<Numbered> recent = new ArrayDeque<>();
        private final Deque<List<Numbered>> windows = new ArrayDeque<>();
        private int wanted;

        void add(Numbered event) {
            if (recent.size() == RECENT) {
                recent.removeFirst();
            }
            recent.addLast(event);
            if (wanted > 0) {
                wanted--;
                windows.getLast().add(event);
            }
        }

        void openWindow(int before) {
            if (windows.size() == MOST_WINDOWS) {
                windows.removeFirst();
            }
            List<Numbered> window = new ArrayList<>(recent);
            windows.addLast(new ArrayList<>(window.subList(Math.max(0, window.size() - before), window.size())));
            wanted = AROUND;
        }
    }

    /** Adds an event. */
    public void add(TraceEvent event) {
        Numbered numbered = new Numbered(count++, event);
        if (event.payload() instanceof Payload.Failing || event.isDisturbance()) {
            for (Lane lane : lanes) {
                lane.openWindow(event.isDisturbance() ? AROUND : RECENT);
            }
        }
        if (event.kind() == Kind.FAULT || event.payload() instanceof Payload.ProcessChange
                || event.payload() instanceof Payload.Custom custom && custom.isHighlighted()) {
            landmarks.add(numbered);
        }
        if (event.payload() instanceof Payload.ClientOperation operation) {
            if (operation.stage() == Stage.ANOMALY) {
                Optional.ofNullable(operations.get(operation.number())).ifPresent(landmarks::add);
            } else {
                operations.put(operation.number(), numbered);
            }
        }
        lanes.get(event.kind() == Kind.PACKET || event.payload() instanceof Payload.Wakeup ? 1 : 0).add(numbered);
    }

    /** Returns the number of events so far. */
    public long count() {
        return count;
    }

    /** Returns the events that were kept and these accesses, in order. An access is numbered by the {@link #count} at its time. */
    public List<TraceEvent> events(List<Numbered> accesses) {
        List<Numbered> kept = new ArrayList<>(landmarks);
        for (Lane lane : lanes) {
            kept.addAll(lane.recent);
            lane.windows.forEach(kept::addAll);
        }
        Map<Long, Numbered> once = new TreeMap<>();
        kept.forEach(event -> once.put(event.number(), event));
        // The sort is stable, so an access precedes the event with its number.
        return Stream.concat(accesses.stream(), once.values().stream())
                .sorted(Comparator.comparingLong(Numbered::number)).map(Numbered::event).toList();
    }
}
