package dev.detsim.servers.events;

import dev.detsim.core.access.WorldAccess;
import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.Overlaps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** Shows the commands and statements of a server's clients in reports. It works only in recorded runs, and outside the simulation. */
public final class Conversations {
    /** A request that takes longer gets an event while it still waits. */
    private static final long LONG_WAIT_NANOS = 20_000_000;

    private final WorldAccess world;
    private final Map<Integer, Conversation> open = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private final Overlaps overlaps = new Overlaps();

    private static final class Conversation {
        final String client;
        @Nullable
        SessionDecoder decoder;
        @Nullable
        Object request;
        long reportAt;

        Conversation(String client) {
            this.client = client;
        }
    }

    /** Creates the record of one run of a server. */
    public Conversations(WorldAccess world) {
        this.world = world;
    }

    /** Notes a new connection from a client with this name. */
    public void open(int id, String client) {
        record(() -> open.put(id, new Conversation(client)));
    }

    /** Notes the end of a connection. */
    public void close(int id) {
        record(() -> open.remove(id));
    }

    /** Takes the bytes that the server is about to get. */
    public void fromClient(int id, byte[] bytes) {
        record(() -> decode(id, bytes, true));
    }

    /** Takes the bytes that the server has written. */
    public void fromServer(int id, byte[] bytes) {
        record(() -> decode(id, bytes, false));
    }

    /** Reports the requests that have waited long by this time of the server's clock. */
    public void advanceTo(long nanos) {
        record(() -> open.values().forEach(each -> {
            Object request = each.decoder == null ? null : each.decoder.unanswered().orElse(null);
            if (request != each.request) {
                each.request = request;
                each.reportAt = nanos + LONG_WAIT_NANOS;
            } else if (request != null && nanos >= each.reportAt) {
                each.reportAt = Long.MAX_VALUE;
                add(each, new Event("wait", "waits in " + request));
            }
        }));
    }

    private void decode(int id, byte[] bytes, boolean isFromClient) {
        Conversation conversation = open.get(id);
        if (conversation == null || bytes.length == 0) {
            return;
        }
        if (conversation.decoder == null) {
            conversation.decoder = SessionDecoder.detect(bytes, isFromClient, event -> add(conversation, event),
                    () -> overlaps.begin(conversation.client));
        }
        if (conversation.decoder == null) {
            open.remove(id);
            return;
        }
        conversation.decoder.feed(bytes, isFromClient).ifPresent(reason -> {
            open.remove(id);
            add(conversation, new Event("connection", "the rest of this connection is not decoded: " + reason));
        });
    }

    private void add(Conversation conversation, Event event) {
        events.add(event.isHighlighted() ? event : new Event(event.type(), conversation.client + ": " + event.text()));
    }

    private void record(Runnable work) {
        if (!world.isRecording()) {
            return;
        }
        try {
            world.call(Executors.callable(work));
        } catch (Exception e) {
            throw new IllegalStateException("bug in detsim: cannot describe a connection", e);
        }
        for (Event event : events) {
            event.addTo(world);
        }
        events.clear();
    }
}
