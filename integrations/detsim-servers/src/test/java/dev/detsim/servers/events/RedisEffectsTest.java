package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.servers.Redis;
import dev.detsim.tests.servers.Machine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

class RedisEffectsTest {
    private final List<SideEffect> effects = new ArrayList<>();
    private final EffectDecoder decoder = new ServerEffects().detect(new byte[] {'*'}, new byte[0]).orElseThrow();

    private static byte[] command(String... words) {
        return DecodersTest.command(words).getBytes(ISO_8859_1);
    }

    /** A space in the reply stands for a line break. */
    private void run(String reply, String... words) {
        decoder.fromClient(command(words), effects::add);
        decoder.fromServer((reply + " ").replace(" ", "\r\n").getBytes(ISO_8859_1));
    }

    private static String serialized(String text) {
        return "\254\355\0\5t\0" + (char) text.length() + text;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LPOP jobs                | $1 7               | take from jobs []
            LPOP jobs                | $-1                | ''
            ZPOPMIN jobs             | *0                 | ''
            BLPOP first jobs 5       | *2 $4 jobs $1 7    | take from jobs []
            LINSERT jobs BEFORE a b  | :2                 | record for jobs [REPEATABLE]
            LINSERT jobs BEFORE a b  | :-1                | ''
            SET k v GET              | _                  | write to key k [REPEATABLE]
            SET k v NX GET           | $1 x               | ''
            SET k v XX GET           | _                  | ''
            ZADD k INCR 1 a          | $1 2               | write to key k []
            ZADD k 1 incr            | :1                 | write to key k [REPEATABLE]
            MSET a 1 b 2             | +OK                | write to key a [REPEATABLE], write to key b [REPEATABLE]
            FLUSHALL                 | +OK                | the command FLUSHALL []
            XREADGROUP GROUP g c     | *0                 | the command XREADGROUP []
            EVAL script 0            | -ERR               | the command EVAL []
            """)
    void theCommandAndItsReplyDecide(String command, String reply, String expected) {
        run(reply, command.split(" "));
        assertThat(effects.stream().map(effect -> effect.kind() + " " + effect.traits())
                .collect(Collectors.joining(", "))).isEqualTo(expected);
    }

    @Test
    void aBinaryKeyHasItsTextOrIsAGap() {
        for (String key : List.of(serialized("order:7"), serialized("invoice:7"), "user:\377\1", "\377\1")) {
            run("+OK", "SET", key, "x");
        }
        assertThat(effects).map(SideEffect::kind).containsExactly("write to key order:*", "write to key invoice:*",
                "write to key user:*", "write to key * bytes", "the binary key of the command SET");
    }

    @Test
    void theWholeOfEachValueCounts() {
        run(":1", "HSET", "k", "1", "1", "2", "2", "3", "3", "4", "4", "5", "1".repeat(99) + ",FAILED", "6",
                serialized("LOST"));
        assertThat(effects).map(SideEffect::words).containsExactly("HSET k FAILED LOST");
    }

    @Test
    void eachCommandOfATransactionHasItsOwnReply() {
        run("+OK", "MULTI");
        List.of("text", "stock").forEach(key -> run("+QUEUED", "DECR", key));
        run("*2 -WRONGTYPE :4", "EXEC");
        assertThat(effects).map(SideEffect::kind).containsExactly("write to key stock");
    }

    @Test
    void anEffectInAPipelineBelongsToTheCallThatHasSentIt() {
        var ofFirst = new ArrayList<SideEffect>();
        decoder.fromClient(command("INCR", "first"), ofFirst::add);
        run(":1 :1", "INCR", "second");
        assertThat(ofFirst).map(SideEffect::resource).containsExactly("first");
        assertThat(effects).map(SideEffect::resource).containsExactly("second");
    }

    @Test
    @Tag("slow")
    @Machine.Traces
    void theClassesOfCommandsAgreeWithTheFlagsOfARealServer() throws IOException {
        Machine.require("redis-server");
        Simulator.seed(0).run(RedisEffectsTest::checkFlags);
    }

    private static void checkFlags(Sim sim) throws InterruptedException {
        try (var redis = new Jedis("redis", Redis.start(sim, "redis").port())) {
            assertThat((List<?>) redis.sendCommand(() -> "COMMAND".getBytes(ISO_8859_1))).hasSizeGreaterThan(200)
                    .allSatisfy(each -> {
                        List<?> info = (List<?>) each;
                        String name = new String((byte[]) info.getFirst(), ISO_8859_1).toUpperCase(Locale.ROOT);
                        var flags = ((List<?>) info.get(2)).stream().map(flag -> new String((byte[]) flag, ISO_8859_1))
                                .toList();
                        if (flags.contains("write")) {
                            assertThat(RedisCommands.of(name)).as(name).isNotEqualTo(RedisCommands.NO_WRITE);
                        } else if (flags.contains("readonly")) {
                            assertThat(RedisCommands.of(name)).as(name).isIn(RedisCommands.NO_WRITE,
                                    RedisCommands.UNKNOWN);
                        }
                    });
        }
    }
}
