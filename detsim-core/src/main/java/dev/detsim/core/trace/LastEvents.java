package dev.detsim.core.trace;

import dev.detsim.core.trace.TraceEvent.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record that every run has in case it fails and does not repeat: all faults, starts and ends of processes, and for each node what
 * it printed and did last. Most runs pass, so that what nodes do is put into words only when somebody asks.
 */
public final class LastEvents {
    /** The events of devices are so frequent that only a short run keeps them. For a longer one, the replay collects them. */
    private static final int MOST_OF_DEVICES = 500;

    private final List<Numbered> landmarks = new ArrayList<>();
    private final Rings printed = new Rings();
    private final Rings done = new Rings();
    private long count;
    private int ofDevices;

    private record Numbered(long number, TraceEvent event) {
    }

    /** One for each node. */
    private static final class Rings {
        private final Map<String, Ring> all = new LinkedHashMap<>();

        Ring of(String name) {
            return all.computeIfAbsent(name, Ring::new);
        }

        Stream<Numbered> events() {
            return all.values().stream().flatMap(Ring::events);
        }
    }

    /** What has happened, before it is put into words. */
    private record Happened(long number, long step, long nanos, String thread, Kind kind, Supplier<Payload> detail) {
        Numbered on(String node) {
            return new Numbered(number, new TraceEvent(step, nanos, node, thread, kind, detail.get(), Reach.NONE));
        }
    }

    /** The latest events of one node. */
    private static final class Ring {
        private static final int SIZE = 16;
        private final String node;
        private final @Nullable Happened[] all = new Happened[SIZE];
        private int next;

        Ring(String node) {
            this.node = node;
        }

        void add(Happened event) {
            all[next++ & SIZE - 1] = event;
        }

        Stream<Numbered> events() {
            return Stream.of(all).filter(Objects::nonNull).map(event -> event.on(node));
        }
    }

    /** Returns whether it still takes events of a kind. */
    public boolean keeps(Kind kind) {
        return ofDevices < MOST_OF_DEVICES || (kind != Kind.NETWORK && kind != Kind.DISK);
    }

    /** Takes an event; its words may be asked for now or later. */
    public void add(long step, long nanos, String node, String thread, Kind kind, Supplier<Payload> detail) {
        ofDevices += kind == Kind.NETWORK || kind == Kind.DISK ? 1 : 0;
        switch (kind) {
            case FAULT, PROCESS -> landmarks.add(
                    new Numbered(count++, new TraceEvent(step, nanos, node, thread, kind, detail.get(), Reach.NONE)));
            case OUTPUT -> {
                Payload text = detail.get();
                printed.of(node).add(new Happened(count++, step, nanos, thread, kind, () -> text));
            }
            default -> done.of(node).add(new Happened(count++, step, nanos, thread, kind, detail));
        }
    }

    /** Those that were kept, in their order. */
    public Recording recording() {
        return new Recording(Stream.of(landmarks.stream(), printed.events(), done.events()).flatMap(events -> events)
                .filter(numbered -> keeps(numbered.event.kind()))
                .sorted(Comparator.comparingLong(Numbered::number)).map(Numbered::event).toList(), count, Folds.NONE);
    }
}
