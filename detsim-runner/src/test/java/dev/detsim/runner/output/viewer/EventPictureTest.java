package dev.detsim.runner.output.viewer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.Ending.Failed;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.runner.common.exchange.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Test;

class EventPictureTest {
    private static final Ending PASSED =
            new Ending("com.acme.BankTest.pays", 7, List.of("test", "a", "b"), Optional.empty());

    private static TraceEvent event(long nanos, String node, Kind kind, String detail, Reach reach) {
        return new TraceEvent(1, nanos, node, "main", kind, new Payload.Text(detail), reach);
    }

    static Payload packet(int length, boolean lost) {
        return new Payload.Packet(length, new Payload.Packet.Address("10.0.0.1", 4000),
                new Payload.Packet.Address("10.0.0.2", 5000), lost, "");
    }

    static String page(Stream<TraceEvent> events, Ending ending) throws IOException {
        var out = new StringBuilder();
        var picture = new EventPicture(out);
        for (TraceEvent event : events.toList()) {
            picture.add(event);
        }
        picture.end(ending);
        return out.toString();
    }

    /** What the page has of the run. */
    private static byte[] unpacked(String page) throws IOException {
        String letters = page.substring(page.lastIndexOf("plain\">") + 7, page.lastIndexOf("</script>")).strip();
        try (var text = new InflaterInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(letters)))) {
            return text.readAllBytes();
        }
    }

    private static Stream<TraceEvent> lines(int count) {
        return IntStream.range(0, count).mapToObj(i -> event(i * 1000L, "a", Kind.OUTPUT, "line " + i + ".",
                Reach.NONE));
    }

    @Test
    void everyEventOfALongRunIsThereInAFewBytes() throws IOException {
        String page = page(lines(100_000), PASSED);
        assertThat(new String(unpacked(page), UTF_8)).contains("line 0.", "line 99999.", "\"count\":100000}");
        assertThat(page.length()).isLessThan(1_000_000);
    }

    @Test
    void manyTextsDoNotFillTheMemory() throws IOException {
        String page = page(Stream.concat(lines(100_000), lines(1)), PASSED);
        assertThat(new String(unpacked(page), UTF_8).split("line 0\\.", -1)).hasSize(3);
    }

    @Test
    void anEventIsTheDifferenceToTheOneBeforeAndTheNumbersOfItsTexts() throws IOException {
        byte[] bytes = unpacked(page(Stream.of(event(300, "a", Kind.PACKET, "9 bytes from", new Reach("b", 330)),
                new TraceEvent(1, 315, "a", "main", Kind.PACKET, packet(0, true), new Reach("b", Reach.NEVER)),
                event(5_000_000_315L, "a", Kind.PACKET, "9 bytes from", Reach.NONE)), PASSED));
        assertThat(new String(bytes, ISO_8859_1)).startsWith(
                "\1\0\u00ac\2" + "\0\6a/main" + "\1\6PACKET" + "\0\149 bytes from" + "\0" + "\2\0\36" + "\2\1b" + "\0"
                        + "\0\0\17" + "\0" + "\1"
                        + "\1\0610 bytes from 10.0.0.1:4000 to 10.0.0.2:5000, lost"
                        + "\2" + "\2\47to b:5000, 0 bytes from port 4000, lost" + "\3\0" + "\1\2" + "\0"
                        + "\0\5\0" + "\0" + "\1" + "\0" + "\0" + "\0" + "\0" + "{");
    }

    @Test
    void textsOfUsersStayText() throws IOException {
        String nasty = "</script><script>alert(\"\\\")</script>\r\n\u001b[31m \ud83d \u00e4\u2028";
        String page = page(Stream.of(event(10, "a", Kind.OUTPUT, nasty, Reach.NONE)),
                new Ending("com.acme.BankTest.pays", 7, List.of("test", "a"), Optional.of(new Failed(1, nasty))));
        assertThat(page).doesNotContain("alert");
        assertThat(new String(unpacked(page), UTF_8)).contains(nasty.replace('\ud83d', '?'),
                "\"what\":" + Json.line(nasty) + "}");
    }

    @Test
    void thePageNeedsNoOther() throws IOException {
        assertThat(page(Stream.empty(), PASSED)).doesNotContain("{{", " src=", "@import", "https:")
                .contains("default-src 'none'", "function sheet(");
    }
}
