package dev.detsim.core.world.diagnostics;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.StackFinder;
import dev.detsim.core.vm.Threads;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records where the project's own code sends a value that the failure names. It needs no knowledge of the protocol. */
public final class SentValues {
    private final EventLog events;
    private final Threads threads;
    private final StackFinder stacks;
    private final String value;
    /** The value in the encodings that protocols use, with one character for each byte. */
    private final List<String> encodings;

    /** Creates a recorder for the value that the options watch; it records nothing if there is none. */
    public SentValues(RunOptions options, EventLog events, Threads threads) {
        this.events = events;
        this.threads = threads;
        stacks = new StackFinder(threads);
        value = options.recording().flatMap(plan -> plan.watch().value()).orElse("");
        encodings = value.isEmpty() ? List.of()
                : Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE)
                        .map(charset -> new String(value.getBytes(charset), StandardCharsets.ISO_8859_1)).toList();
    }

    /** Adds an event if the bytes that the running thread writes to the node {@code peer} contain the value. */
    public void written(byte[] bytes, int offset, int length, String peer) {
        SimThread thread = encodings.isEmpty() ? null : threads.running();
        if (thread == null) {
            return;
        }
        String text = new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
        if (encodings.stream().anyMatch(encoded -> contains(text, encoded))) {
            stacks.ownFrame(thread).or(() -> Optional.ofNullable(thread.requestedAt))
                    .ifPresent(frame -> events.add(Kind.NETWORK, thread.process.host().name(), thread,
                            () -> new Payload.ValueSent(value, peer, frame)));
        }
    }

    /** A match that a digit follows is another value: {@code order-1} is not sent with {@code order-12}. */
    private static boolean contains(String text, String encoded) {
        for (int at = text.indexOf(encoded); at >= 0; at = text.indexOf(encoded, at + 1)) {
            int next = at + encoded.length() + (encoded.charAt(0) == 0 ? 1 : 0);
            if (next >= text.length() || !Character.isDigit(text.charAt(next))) {
                return true;
            }
        }
        return false;
    }
}
