package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.net.protocol.Protocol.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** In a script, a write begins with {@code >} if the client sends it, and with {@code <} if the server does. */
class ConversationTest {
    private static final String DECOY = "GET / HTTP/1.1\r\n";
    private static final List<String> KEEP_ALIVE = List.of(
            ">POST /a HTTP/1.1\r\ncontent-LENGTH: 16\r\nExpect: 100-continue\r\n\r\n",
            "<HTTP/1.1 100 Continue\r\n\r\n", ">" + DECOY,
            "<HTTP/1.1 201 Created\r\nTransfer-Encoding: gzip, Chunked\r\nContent-Length: 3\r\n\r\n",
            "<011;x=y\r\nHTTP/1.1 200 OK\r\n\r\n0\r\nTrailer: 1\r\n\r\n",
            ">\r\nHEAD /b HTTP/1.1\r\n\r\nPUT /c HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n10\r\n" + DECOY
                    + "\r\n0\r\n\r\nGET /d HTTP/1.1\nCookie: " + "s".repeat(2000) + "\n\n",
            "<HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nHTTP/1.1 204\r\n\r\n",
            "<HTTP/1.1 304 Not Modified\r\nTransfer-Encoding: chunked\r\n\r\n",
            ">GET /e HTTP/1.0\r\n\r\n",
            "<HTTP/1.0 200 OK\r\n\r\nHTTP/1.1 500 A body that ends with the connection\r\n");
    private static final List<String> KEEP_ALIVE_SUMMARIES = List.of("POST /a HTTP/1.1",
            "HTTP/1.1 100 Continue (POST /a)", "HTTP/1.1 201 Created (POST /a)", "HEAD /b HTTP/1.1", "PUT /c HTTP/1.1",
            "GET /d HTTP/1.1", "HTTP/1.1 200 OK (HEAD /b)", "HTTP/1.1 204 (PUT /c)",
            "HTTP/1.1 304 Not Modified (GET /d)", "GET /e HTTP/1.0", "HTTP/1.0 200 OK (GET /e)");

    private static List<String> summaries(List<Protocol> protocols, List<String> script, IntSupplier pieceLength) {
        var conversation = new Conversation(protocols, false);
        List<String> summaries = new ArrayList<>();
        for (String write : script) {
            Conversation.Direction direction = conversation.from(write.startsWith(">") ? Side.CLIENT : Side.SERVER);
            byte[] bytes = write.getBytes(ISO_8859_1);
            int offset = 1;
            while (offset < bytes.length) {
                int length = Math.min(bytes.length - offset, pieceLength.getAsInt());
                direction.write(bytes, offset, length);
                offset += length;
            }
            direction.deliver(Long.MAX_VALUE).forEach(message -> summaries.add(message.summary()));
        }
        return summaries;
    }

    private static List<String> http(List<String> script, List<Integer> pieceLengths) {
        int[] next = {0};
        return summaries(List.of(HttpDecoder::new), script, () -> pieceLengths.get(next[0]++ % pieceLengths.size()));
    }

    private static List<String> http(String... script) {
        return http(List.of(script), List.of(Integer.MAX_VALUE));
    }

    @Property(tries = 100, seed = "41")
    void everySplittingGivesTheSameSummaries(
            @ForAll @Size(min = 1, max = 20) List<@IntRange(min = 1, max = 300) Integer> pieceLengths) {
        assertThat(http(KEEP_ALIVE, pieceLengths)).isEqualTo(KEEP_ALIVE_SUMMARIES);
    }

    @Property(tries = 300, seed = "41")
    void malformedStreamsNeverThrowAndSplitAlike(@ForAll("scripts") List<String> script) {
        assertThat(http(script, List.of(1))).isEqualTo(http(script, List.of(Integer.MAX_VALUE)))
                .allMatch(summary -> summary.matches("[ -~]{1,220}")).noneMatch(summary -> summary.contains(" threw "));
    }

    /** Mixes random bytes with fragments of HTTP, so that they reach every state of the decoder. */
    @Provide
    Arbitrary<List<String>> scripts() {
        Arbitrary<String> fragments =
                Arbitraries.oneOf(Arbitraries.strings().withCharRange('\0', '\377').ofMaxLength(9),
                        Arbitraries.of("\r\n", "\r\n\r\n", "Content-Length: ", "Transfer-Encoding: chunked\r\n\r\n",
                                "0", "5",
                                "-1", "f".repeat(16), "9".repeat(19), DECOY));
        return Arbitraries.of(">" + DECOY, "<HTTP/1.1 200 OK\r\n", ">", "<")
                .flatMap(start -> fragments.list().ofMaxSize(6).map(rest -> start + String.join("", rest))).list()
                .ofMaxSize(5);
    }

    @Example
    void decodingStopsAfterAnUpgrade() {
        assertThat(
                http(">GET /chat HTTP/1.1\r\nUpgrade: websocket\r\n\r\n", "<HTTP/1.1 101 Switching Protocols\r\n\r\n",
                        ">" + DECOY, "<HTTP/1.1 200 OK\r\n"))
                .containsExactly("GET /chat HTTP/1.1", "HTTP/1.1 101 Switching Protocols (GET /chat)");
    }

    @Example
    void decodingStopsInATunnelButNotAfterARefusedOne() {
        String connect = ">CONNECT db:443 HTTP/1.1\r\n\r\n";
        assertThat(http(connect, "<HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n", connect, "<HTTP/1.1 200 OK\r\n\r\n",
                ">" + DECOY)).hasSize(4).endsWith("HTTP/1.1 200 OK (CONNECT db:443)");
    }

    @Example
    void otherProtocolsHaveNoSummaries() {
        assertThat(http(">\26\3\1\0\5hello\n" + DECOY)).as("TLS").isEmpty();
        assertThat(http(">PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")).as("HTTP/2").isEmpty();
        assertThat(http("<220 mail ready\r\n", ">" + DECOY)).as("SMTP").isEmpty();
    }

    @Example
    void longRequestLinesAreCut() {
        assertThat(http(">GET /" + "a".repeat(5000) + " HTTP/1.1\r\n\r\n"))
                .containsExactly("GET /" + "a".repeat(79) + "... HTTP/1.1");
    }

    @Example
    void aSummaryBelongsToTheLastByteOfItsLine() {
        Conversation.Direction client = new Conversation(List.of(HttpDecoder::new), false).from(Side.CLIENT);
        client.write((DECOY + "\r\n").getBytes(ISO_8859_1), 0, 18);
        assertThat(client.deliver(15)).isEmpty();
        assertThat(client.between(15, 16)).containsExactly("GET / HTTP/1.1");
        assertThat(client.deliver(16)).map(Conversation.Located::summary).containsExactly("GET / HTTP/1.1");
        assertThat(client.deliver(18)).isEmpty();
    }

    @Example
    void theFirstDecoderThatReportsAMessageKeepsTheConnection() {
        Protocol anything = () -> (_, bytes, summaries) -> {
            summaries.accept(bytes.remaining() + " of mine");
            return true;
        };
        List<Protocol> both = List.of(HttpDecoder::new, anything);
        assertThat(summaries(both, List.of(">" + DECOY, ">\r\n"), () -> 99)).containsExactly("GET / HTTP/1.1");
        assertThat(summaries(both, List.of(">\0\0", "<\0"), () -> 99)).containsExactly("2 of mine", "1 of mine");
    }

    @Example
    void aDecoderThatThrowsIsReportedOnceAndDropped() {
        Protocol broken = () -> (_, _, _) -> {
            throw new IllegalStateException("broken");
        };
        assertThat(summaries(List.of(broken), List.of(">a", ">b"), () -> 1)).singleElement().asString()
                .endsWith("threw java.lang.IllegalStateException: broken");
    }

    private static List<String> text(String... writes) {
        var client = new Conversation(List.of(HttpDecoder::new), true).from(Side.CLIENT);
        for (String write : writes) {
            client.write(write.getBytes(ISO_8859_1), 0, write.length());
        }
        return client.withBodies(0, Long.MAX_VALUE);
    }

    @Example
    void textWithoutADecoderShowsItsFirstBytes() {
        assertThat(text("PING\r\n", "O", "K", "\n", "x".repeat(500))).containsExactly("\"PING\\r\\n\"", "\"OK\\n\"",
                '"' + "x".repeat(80) + "\"...");
        assertThat(text("\26\3\1", "looks like text")).isEmpty();
    }

    @Example
    void textHasNoCredentials() {
        assertThat(text("AUTH example\r\n", "{\"password\":\"example\"}\n", "*2\r\n$4\r\nAUTH\r\n$7\r\nexample\r\n"))
                .containsExactly("\"AUTH ***\\r\\n\"", "\"{\"password\":\"***\"}\\n\"", "\"*2\\r\\n$4\\r\\nAUTH***\"");
        assertThat(text("GET /a?api_key=" + "x".repeat(99) + "&n=1 HTTP/1.1\r\n\r\n"))
                .containsExactly("GET /a?api_key=***&n=1 HTTP/1.1");
    }

    @Example
    void aCredentialThatIsSplitOverWritesIsMasked() {
        assertThat(text("set pass", "word=ex", "ample n=1\n", "next\n")).containsExactly("\"set pass\"", "\"word=***\"",
                "\"*** n=1\\n\"", "\"next\\n\"");
    }

    @Example
    void packetsHaveTheStartOfABodyButNoHeader() {
        assertThat(text("POST /a HTTP/1.1\r\n", "Content-Length: 8\r\n\r\n", "id=7", "&n=1"))
                .containsExactly("POST /a HTTP/1.1", "body \"id=7\"");
    }

    @Property(tries = 300, seed = "41")
    void anyTextIsOneShortLine(@ForAll("scripts") List<String> script) {
        assertThat(text(script.stream().map(write -> write.substring(1)).toArray(String[]::new)))
                .allMatch(summary -> summary.matches("\\P{Cntrl}{1,220}"))
                .noneMatch(summary -> summary.contains(" threw "));
    }
}
