package dev.detsim.runner.output.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.EventFormat;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.common.exchange.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page with all events of a run, one below the other: on the left a lane for each node with its packets as arrows between them, on
 * the right what happened. It needs nothing but a browser; {@code picture.js} draws what is seen of it.
 */
public final class EventPicture implements EventFormat {
    /** The last characters of a complete page. */
    static final String END = "</script></body></html>\n";
    private static final Pattern PART = Pattern.compile("\\{\\{(.+?)}}");
    private final Appendable page;
    private final OutputStream packed;
    private final EventBytes events;
    private final Spans spans = new Spans();
    private final ClientOperations operations = new ClientOperations();

    /** The JSON that follows the events. The seed is a string, because JavaScript numbers have only 53 bits. */
    private record Metadata(String test, String seed, List<String> nodes, Optional<Ending.Failed> failed,
            List<Span> spans, List<ClientOperations.Bar> operations, int count) {
    }

    /** Writes the start of the page. The core's {@code EventFile} finds this class and constructor by reflection. */
    public EventPicture(Appendable page) throws IOException {
        this.page = page;
        page.append(
                PART.matcher(resource("picture.html")).replaceAll(part -> Matcher.quoteReplacement(resource(part.group(
                        1)))));
        packed = PackedBytes.to(page);
        events = new EventBytes(packed);
    }

    private static String resource(String name) {
        try (InputStream in = EventPicture.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void add(TraceEvent event) throws IOException {
        operations.add(events.count(), event);
        events.add(event);
        spans.add(event);
    }

    @Override
    public void end(Ending ending) throws IOException {
        List<String> nodes = ending.nodes();
        List<Span> all = spans.all(nodes.subList(Math.min(1, nodes.size()), nodes.size()));
        var metadata =
                new Metadata(ending.test(), Long.toString(ending.seed()), nodes, ending.failed(), all, operations.all(),
                        events.count());
        byte[] json = Json.line(metadata).getBytes(UTF_8);
        packed.write(json);
        packed.write(ByteBuffer.allocate(Integer.BYTES).putInt(json.length).array());
        packed.close();
        page.append(END);
    }
}
