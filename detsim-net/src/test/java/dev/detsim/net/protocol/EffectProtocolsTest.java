package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.Protocol.Side;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

class EffectProtocolsTest {
    static final String CREATED = "HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n";

    static List<SideEffect> effectsOf(Random random, String... turns) {
        var effects = new ArrayList<SideEffect>();
        var connection = new EffectProtocols(() -> effects::add).open("stub");
        for (int turn = 0; turn < turns.length; turn++) {
            byte[] bytes = turns[turn].getBytes(ISO_8859_1);
            for (int from = 0, length; from < bytes.length; from += length) {
                length = 1 + random.nextInt(bytes.length - from);
                connection.write(turn % 2 == 0 ? Side.CLIENT : Side.SERVER, bytes, from, length);
            }
        }
        return effects;
    }

    static String request(String line, String headers, String body) {
        return line + " HTTP/1.1\r\n" + headers + "Content-Length: " + body.length() + "\r\n\r\n" + body;
    }

    @Property(seed = "1", tries = 100)
    void onlyUnsafeRequestsThatSucceedAreEffects(@ForAll Random random) {
        assertThat(effectsOf(random, request("GET /orders", "", ""), CREATED, request("POST /refused", "", ""),
                CREATED.replace("201", "503"), request("POST /oauth/token", "", ""), CREATED,
                request("POST /v1/orders/7f3a/pay?mode=fast", "X-Request-Id: 1\r\nIdempotency-Key: k1\r\n",
                        "PAID 12.50"),
                "HTTP/1.1 100 Continue\r\n\r\n" + CREATED, request("PUT /orders/8", "", "{\"event_id\":\"e2\"}"),
                CREATED,
                request("POST /unanswered", "", "")))
                .map(effect -> List.of(effect.kind(), effect.words(), effect.key(), effect.traits()).toString())
                .containsExactly("[POST /v1/orders/*/pay, mode fast PAID, k1, []]",
                        "[PUT /orders/*, event_id, e2, [REPEATABLE]]");
    }

    @Property(seed = "2", tries = 200)
    void otherBytesAreReportedAsNotUnderstood(@ForAll Random random, @ForAll String rest) {
        assertThat(effectsOf(random, request("GET /", "", ""), CREATED, "\0" + rest)).isNotEmpty()
                .allMatch(effect -> effect.kind().equals("a connection to stub (it has left HTTP/1.1)"));
        assertThat(effectsOf(random, "\26" + rest, "\26")).map(SideEffect::type)
                .containsExactly(SideEffect.Type.UNKNOWN);
    }

    @Property(seed = "3", tries = 300)
    void aMalformedMessageOfKafkaNeverReachesTheProgram(@ForAll Random random, @ForAll @Size(max = 60) byte[] body) {
        String versions = "\0\0\0\12\0\22\0\0\0\0\0\1\0\0";
        String produce = "\0\0\0" + (char) (10 + body.length) + "\0\0\0\11\0\0\0\2\0\0" + new String(body, ISO_8859_1);
        assertThat(effectsOf(random, versions, "\0\0\0\4\0\0\0\1", produce)).map(SideEffect::type)
                .allMatch(SideEffect.Type.UNKNOWN::equals);
    }
}
