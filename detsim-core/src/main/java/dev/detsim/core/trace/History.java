package dev.detsim.core.trace;

import dev.detsim.core.trace.Recorder.Numbered;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps the events from which a report builds its causal chain: all faults and process changes, the events around each of the last
 * disturbances, those before a failure, and the first of each form. Memory use is bounded, apart from the faults, process changes and client
 * operations.
 */
public final class History {
    private static final int RECENT = 2_048;
    private static final int AROUND = 256;
    private static final int MOST_WINDOWS = 12;
    /** Number of network events that are kept with the outcome of a client's operation. */
    private static final int PER_OPERATION = 8;

    private final List<Numbered> landmarks = new ArrayList<>();
    // Frequent events have lanes of their own, because they would push out all others.
    private final Lane links = new Lane();
    private final Lane network = new Lane();
    private final Lane disk = new Lane();
    private final Lane others = new Lane();
    private final Lane rare = new Lane();
    private final Lane stalls = new Lane();
    private final Lane reads = new Lane();
    private final Lane requests = new Lane();
    private final List<Lane> lanes = List.of(links, network, disk, others, rare, stalls, reads, requests);
    /** The events of each operation of a workload, by its number. They are needed if the operation turns out to be part of an anomaly. */
    private final Map<Integer, List<Numbered>> operations = new TreeMap<>();
    /** The latest network event, disk call or client operation of each thread. */
    private final Map<String, Numbered> progress = new TreeMap<>();
    /** The shapes of the events since a fault last began or ended. */
    private final Set<String> shapes = new TreeSet<>();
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
                || event.payload() instanceof Payload.NextTest
                || (event.payload() instanceof Payload.Custom custom && custom.isHighlighted())) {
            landmarks.add(numbered);
            shapes.clear();
        }
        if (event.payload() instanceof Payload.ClientOperation operation) {
            addOperation(numbered, operation);
        } else if (event.payload() instanceof Payload.Stalled) {
            Optional.ofNullable(progress.get(event.place())).ifPresent(stalls::add);
            stalls.add(numbered);
        }
        if (event.isProgress()) {
            progress.put(event.place(), numbered);
        }
        Lane lane = laneOf(event);
        lane.add(numbered);
        if (lane != links && lane != reads && shapes.size() < RECENT && shapes.add(event.node() + event.shape())) {
            rare.add(numbered);
        }
    }

    private void addOperation(Numbered event, Payload.ClientOperation operation) {
        List<Numbered> own = operations.computeIfAbsent(operation.number(), _ -> new ArrayList<>());
        switch (operation.stage()) {
            case INVOKED -> own.clear();
            case ANOMALY -> landmarks.addAll(own);
            default -> network.recent.reversed().stream().limit(PER_OPERATION).forEach(own::add);
        }
        own.add(event);
    }

    private Lane laneOf(TraceEvent event) {
        return switch (event.kind()) {
            case PACKET -> links;
            case NETWORK -> network;
            case DISK -> disk;
            case INTEGRATION -> requests;
            default -> event.payload() instanceof Payload.Wakeup ? links
                    : event.payload() instanceof Payload.RecoveryRead ? reads : others;
        };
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
