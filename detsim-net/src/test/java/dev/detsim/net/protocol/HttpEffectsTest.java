package dev.detsim.net.protocol;

import static dev.detsim.net.protocol.EffectProtocolsTest.CREATED;
import static dev.detsim.net.protocol.EffectProtocolsTest.effectsOf;
import static dev.detsim.net.protocol.EffectProtocolsTest.request;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.effect.SideEffect;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpEffectsTest {
    private static List<SideEffect> post(String path, String headers, String body) {
        return effectsOf(new Random(1), request("POST " + path, headers, body), CREATED);
    }

    @ParameterizedTest
    @CsvSource({"POST, 307, 0", "POST, 308, 0", "POST, 301, 0", "POST, 302, 1", "POST, 303, 1", "PROPFIND, 207, 0",
        "QUERY, 200, 0", "PATCH, 200, 1", "PURGE, 200, 1"})
    void theMethodAndTheStatusDecide(String method, String status, int effects) {
        assertThat(effectsOf(new Random(1), request(method + " /a", "", ""), CREATED.replace("201", status)))
                .hasSize(effects);
    }

    @Test
    void aTunnelIsAGapAndNoEffect() {
        assertThat(effectsOf(new Random(1), "CONNECT shop:7000 HTTP/1.1\r\n\r\n", "HTTP/1.1 200 OK\r\n\r\n", "?"))
                .map(SideEffect::type).containsOnly(SideEffect.Type.UNKNOWN);
    }

    @Test
    void onlyAPostCanBeAQueryByItsPath() {
        assertThat(effectsOf(new Random(1), request("DELETE /token", "", ""), CREATED)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"transactionId":null,"amount":5}      | ''
            {"transactionId": 0}                   | ''
            {"idempotent":true,"dedup":{"a":1}}    | ''
            {"transactionId":"","amount":5}        | ''
            {"transactionId":null,"eventId":"e-1"} | e-1
            """)
    void anUnsetFieldIsNoIdempotencyKey(String body, String key) {
        assertThat(post("/charges", "X-Request-Id:\r\n", body)).map(SideEffect::key).containsExactly(key);
    }

    @Test
    void theEndOfALongRequestCounts() {
        String filler = "1".repeat(20_000);
        assertThat(post("/a?b=" + filler + "&c=PAID&d=" + filler, "", filler + " FAILED nonce=n1"))
                .map(effect -> effect.words() + ", " + effect.key()).containsExactly("b c PAID d FAILED nonce, n1");
    }

    @Test
    void aCompressedBodyIsReadOrIsAGap() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write("FAILED".getBytes(ISO_8859_1));
        }
        assertThat(post("/a", "Content-Encoding: gzip\r\n", bytes.toString(ISO_8859_1))).map(SideEffect::words)
                .containsExactly("FAILED");
        assertThat(post("/a", "Content-Encoding: br\r\n", "x")).map(SideEffect::kind).containsExactly("POST /a",
                "the body of POST /a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /api   | {"query":"query { price }"}                                               | ''
            /api   | {"variables":{"query":"mutation"},"query":"{ mutation(a: \\"}\\") }"}     | ''
            /api   | {"query":"# mutation\\nquery A($a: B = {c: 1}) { a } fragment F on T { a }"} | ''
            /api   | {"query":"query A { a } mutation B { b }","operationName":"A"}            | ''
            /api   | {"query":"query A { a } mutation B { b }","operationName":"B"}            | REQUEST
            /query | {"query":"mutation { pay }"}                                              | REQUEST
            /api   | [{"query":"{ a }"},{"query":"mutation { pay }"}]                          | REQUEST
            /api   | {"query":"{ a }","saveAs":"b"}                                            | REQUEST
            /api   | {"query":"insert into t values (1)"}                                      | REQUEST
            /api   | {"query":"{\\"a\\":1}"}                                                   | REQUEST
            /api   | {"extensions":{"persistedQuery":{"sha256Hash":"1"}}}                      | UNKNOWN
            """)
    void onlyAQueryOfGraphQlIsNoEffect(String path, String body, String type) {
        assertThat(post(path, "", body)).map(effect -> effect.type().name())
                .isEqualTo(type.isEmpty() ? List.of() : List.of(type));
    }

    @Provide
    Arbitrary<String> fragments() {
        return Arbitraries.of("{", "}", "[", "]", "(", ")", ":", "\"", "\"\"\"", "\\", "\\u0041", "$", "#", "\"query\"",
                "query ", "mutation ").list().ofMaxSize(20).map(parts -> String.join("", parts));
    }

    @Property(seed = "1", tries = 1000)
    void aMutationIsAnEffectWhateverItsVariablesAre(@ForAll("fragments") String text) {
        String escaped = text.replace("\\", "\\\\").replace("\"", "\\\"");
        assertThat(post("/a", "", "{\"query\":\"mutation { a }\",\"variables\":{\"query\":\"" + escaped + "\"}}"))
                .map(SideEffect::kind).containsExactly("POST /a");
        for (String body : List.of(text, "{\"query\":" + text, "{\"query\":\"" + escaped + "\"}")) {
            assertThat(post("/a", "", body)).allMatch(effect -> effect.kind().equals("POST /a"));
        }
    }

    @Property(seed = "2", tries = 300)
    void malformedCompressedBytesNeverThrow(@ForAll byte[] bytes) {
        var frame = ByteBuffer.allocate(11 + bytes.length).put(DecompressionTest.LZ4_HEADER)
                .putInt(Integer.reverseBytes(bytes.length)).put(bytes).flip();
        assertThat(Stream.of(Decompression.gzip(ByteBuffer.wrap(bytes)), Decompression.zlib(ByteBuffer.wrap(bytes)),
                Decompression.snappy(ByteBuffer.wrap(bytes)), Decompression.lz4(frame)))
                .allMatch(result -> result.stream().allMatch(all -> all.remaining() <= Decompression.LARGEST));
    }
}
