package dev.detsim.tests.viewer;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Transfer;
import dev.detsim.runner.output.viewer.EventPicture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes pages with made-up events. Each step takes a millisecond. */
final class Pages {
    static final long MILLISECOND = 1_000_000;

    private Pages() {
    }

    static Path write(Path directory, Stream<TraceEvent> events, Ending ending) throws IOException {
        Path file = Files.createTempFile(directory, "run", ".html");
        try (var out = Files.newBufferedWriter(file)) {
            var page = new EventPicture(out);
            for (var each = events.iterator(); each.hasNext();) {
                page.add(each.next());
            }
            page.end(ending);
        }
        return file;
    }

    static TraceEvent event(int step, String node, String thread, Kind kind, Payload payload) {
        return new TraceEvent(step, step * MILLISECOND, node, thread, kind, payload, Reach.NONE);
    }

    static TraceEvent event(int step, String node, String thread, Kind kind, String text) {
        return event(step, node, thread, kind, new Payload.Text(text));
    }

    static TraceEvent process(int step, String node, Payload.ProcessChange.Transition transition, String text) {
        return event(step, node, "", Kind.PROCESS, new Payload.ProcessChange(transition, text));
    }

    static TraceEvent partition(int step) {
        return event(step, "test", "main", Kind.FAULT, new Payload.FaultChange("partition between [n1] and [n2, n3]",
                true, Optional.of(new Payload.FaultChange.Cut(List.of("n1"), List.of("n2", "n3")))));
    }

    /** Returns a packet with the first nine bytes of a stream, which is due two steps later unless it is lost. */
    static TraceEvent packet(int step, String from, String to, long stream, boolean isLost) {
        var packet = new Payload.Packet(9, new Payload.Packet.Address("10.0.0.1", 4000),
                new Payload.Packet.Address("10.0.0.2", 5000), isLost, "");
        return new TraceEvent(step, step * MILLISECOND, from, "main", Kind.PACKET, packet, new Reach(to,
                isLost ? Reach.NEVER : (step + 2) * MILLISECOND, Optional.of(new Transfer(stream, 0, 9, false))));
    }

    /** Returns the event that receives such a packet. */
    static TraceEvent arrival(int step, String node, String from, long stream) {
        return new TraceEvent(step, step * MILLISECOND, node, "", Kind.NETWORK, new Payload.Arrival(9, from),
                new Reach("", 0, Optional.of(new Transfer(stream, 0, 9, true))));
    }
}
