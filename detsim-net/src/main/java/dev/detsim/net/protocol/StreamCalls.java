package dev.detsim.net.protocol;

import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.Protocol.Decoder;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds the calls on a connection whose messages follow each other: those of HTTP/1.1, or of an installed {@link Protocol}. A decoder does not
 * say which message answers which, so each of its messages is a call without a reply. Use it outside the simulation.
 */
public final class StreamCalls {
    private static final Pattern AFTER_FIRST_WORD = Pattern.compile("[\\s(\\[{].*", Pattern.DOTALL);

    private final Route route;
    private final Consumer<String> problems;
    private final List<Mark> marks = new ArrayList<>();
    private final HttpCalls http;
    /** Every decoder that may still recognize the connection. */
    private final List<Decoder> decoders = new ArrayList<>();

    /** Creates the decoders for a connection. {@code problems} takes a sentence for each one that throws. */
    public StreamCalls(Route route, List<Protocol> installed, Consumer<String> problems) {
        this.route = route;
        this.problems = problems;
        http = new HttpCalls(route, marks::add);
        decoders.add((sender, bytes, _) -> http.read(sender, bytes));
        installed.forEach(protocol -> decoders.add(protocol.newDecoder()));
    }

    /** Returns whether no decoder follows the connection any more. */
    public boolean isOver() {
        return decoders.isEmpty();
    }

    /** Returns the marks in a write. The first decoder that finds one keeps the connection. */
    public List<Mark> read(Side sender, ByteBuffer bytes) {
        marks.clear();
        for (Decoder decoder : List.copyOf(decoders)) {
            if (!decode(decoder, sender, bytes.asReadOnlyBuffer())) {
                decoders.remove(decoder);
            }
            if (!marks.isEmpty()) {
                decoders.retainAll(List.of(decoder));
                break;
            }
        }
        return List.copyOf(marks);
    }

    /** Returns the mark of a message that ends because its sender closes the connection. */
    public List<Mark> close(Side sender) {
        marks.clear();
        if (sender == Side.SERVER) {
            http.serverCloses();
        }
        return List.copyOf(marks);
    }

    private boolean decode(Decoder decoder, Side sender, ByteBuffer bytes) {
        try {
            return decoder.decode(sender, bytes, summary -> marks.add(new Mark(Mark.Type.END, bytes.position(),
                    new CallState(sender == Side.CLIENT ? route : route.reversed(),
                            AFTER_FIRST_WORD.matcher(summary).replaceFirst(""), Optional.empty()),
                    false, summary)));
        } catch (RuntimeException e) {
            problems.accept("The decoder [" + decoder.getClass().getNestHost().getName() + "] threw " + e + ".");
            return false;
        }
    }
}
