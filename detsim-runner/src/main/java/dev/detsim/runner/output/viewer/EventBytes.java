package dev.detsim.runner.output.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Events as numbers of seven bits a byte, the lowest first; all but the last byte of a number have the eighth bit. An event is
 *
 * <pre>
 * steps, whole seconds and nanoseconds since the event before it
 * its place (node/thread) and kind: names
 * its detail: a text
 * 0, or 1 if it only announces a lost packet, or 2 and two texts for its row: the words, and the source location that follows them
 * 0, or 1 if it never ends, or 2 and whole seconds and nanoseconds until it does; after 1 and 2 its peer: a name
 * the number of events that have sent what it receives, and for each of them how many events earlier it is
 * </pre>
 *
 * Names and texts are numbered from 0 on, each for themselves. A number that is new is followed by its length and its bytes in UTF-8.
 * {@code picture-run.js} reads them.
 */
final class EventBytes {
    private static final int SECOND = 1_000_000_000;
    /** More texts are not remembered, so that a long run does not fill the memory. */
    private static final int MOST_TEXTS = 1 << 16;
    private static final String WORKING_DIRECTORY = Path.of("").toAbsolutePath() + "/";
    private final OutputStream out;
    private final Dictionary names = new Dictionary(Integer.MAX_VALUE);
    private final Dictionary texts = new Dictionary(MOST_TEXTS);
    private final Arrivals arrivals = new Arrivals();
    private long step;
    private long nanos;
    private int count;

    /** The texts that were written before, by their numbers. */
    private final class Dictionary {
        private final Map<String, Integer> known = new HashMap<>(); // never iterated
        private final int most;
        private int size;

        Dictionary(int most) {
            this.most = most;
        }

        void write(String text) throws IOException {
            Integer number = known.get(text);
            number(number == null ? size : number);
            if (number == null) {
                byte[] bytes = Secrets.mask(text).getBytes(UTF_8);
                number(bytes.length);
                out.write(bytes);
                remember(text);
            }
        }

        private void remember(String text) {
            if (known.size() == most) {
                known.clear();
            }
            known.put(text, size++);
        }
    }

    EventBytes(OutputStream out) {
        this.out = out;
    }

    void add(TraceEvent e) throws IOException {
        number(e.step() - step);
        time(e.nanos() - nanos);
        names.write(e.place());
        names.write(kind(e));
        texts.write(text(e));
        row(e);
        reach(e);
        List<Integer> senders = arrivals.sendersOf(count, e);
        number(senders.size());
        for (int sender : senders) {
            number(count - sender);
        }
        step = e.step();
        nanos = e.nanos();
        count++;
    }

    /** How many were added. */
    int count() {
        return count;
    }

    /** Returns the kind under which the viewer lists an event. A packet without data is routine unless it is lost, or is a mailbox's, which has no port. */
    static String kind(TraceEvent e) {
        return switch (e.payload()) {
            case Payload.Packet packet when packet.length() == 0 && !packet.lost() && packet.target().port() != 0 ->
                "ACKNOWLEDGEMENT";
            case Payload.Message _ -> "MESSAGE";
            case Payload.Custom custom -> custom.type().toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
            default -> e.kind().name();
        };
    }

    /** Returns the text of an event. Nodes start in the JVM's working directory, so that prefix adds nothing to a path. */
    static String text(TraceEvent e) {
        return switch (e.payload()) {
            case Payload.DiskCall _, Payload.DataLoss _, Payload.RecoveryRead _ ->
                e.detail().replace(WORKING_DIRECTORY, "");
            default -> e.detail();
        };
    }

    /** Returns the source location with which the text of an event ends; it is empty if there is none. */
    static String location(TraceEvent e) {
        Location location = switch (e.payload()) {
            case Payload.ThreadResumed resumed -> resumed.location();
            case Payload.Delay delay -> delay.location();
            case Payload.Preemption preemption -> preemption.location();
            case Payload.Timeout timeout -> timeout.location();
            case Payload.Access access -> new Location(Optional.empty(), Optional.of(access.frame()), Optional.empty());
            default -> Location.UNKNOWN;
        };
        String text = new Location(Optional.empty(), location.frame(), location.caller()).after("");
        return e.detail().endsWith(text) ? text : "";
    }

    private void row(TraceEvent e) throws IOException {
        String location = location(e);
        if (e.payload() instanceof Payload.Packet packet && !e.reach().peer().isEmpty()) {
            row(packet.text(e.reach().peer()), "");
        } else if (!location.isEmpty()) {
            row(e.detail().substring(0, e.detail().length() - location.length()), location);
        } else {
            number(e.payload() instanceof Payload.PacketLoss ? 1 : 0);
        }
    }

    private void row(String words, String location) throws IOException {
        number(2);
        texts.write(words);
        texts.write(location);
    }

    private void reach(TraceEvent e) throws IOException {
        long end = e.reach().end();
        number(end == 0 ? 0 : end < 0 ? 1 : 2);
        if (end > 0) {
            time(end - e.nanos());
        }
        if (end != 0) {
            names.write(e.reach().peer());
        }
    }

    private void time(long duration) throws IOException {
        number(duration / SECOND);
        number(duration % SECOND);
    }

    private void number(long value) throws IOException {
        long rest = value;
        for (; rest > 127; rest >>= 7) {
            out.write((int) (rest & 127 | 128));
        }
        out.write((int) rest);
    }
}
