package dev.detsim.servers.events;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.servers.common.Overlaps;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;

/** The events of a connection do not depend on how TCP splits its bytes. */
class DecodersTest {
    private final List<String> events = new ArrayList<>();

    private static void feed(Random random, String text, Consumer<byte[]> side) {
        for (int from = 0, to; from < text.length(); from = to) {
            to = from + 1 + random.nextInt(text.length() - from);
            side.accept(text.substring(from, to).getBytes(ISO_8859_1));
        }
    }

    static String command(String... words) {
        return Stream.of(words).map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.length + "\r\n", ""));
    }

    private static String packets(String... payloads) {
        return Stream.of(payloads).map(payload -> (char) payload.length() + "\0\0\0" + payload)
                .collect(Collectors.joining());
    }

    @Property(seed = "1", tries = 200)
    void resp(@ForAll Random random) {
        events.clear();
        var decoder = new RespDecoder(event -> events.add(event.text()));
        feed(random, command("PING") + command("SET", "k", "\0\r\n") + command("HGETALL", "h")
                + command("LPOP", "l", "2") + command("SUBSCRIBE", "a", "b") + command("GET", "k"),
                decoder::fromClient);
        feed(random,
                "+PONG\r\n+OK\r\n>1\r\n+invalidate\r\n|1\r\n+ttl\r\n:1\r\n%1\r\n+f\r\n_\r\n" + command("message", "x")
                        + command("subscribe", "a", "1") + command("subscribe", "b", "2")
                        + command("message", "a", "hi") + "-ERR subscribed\r\n",
                decoder::fromServer);
        assertThat(events).containsExactly("SET k <3 bytes> -> OK", "receives [invalidate]", "HGETALL h -> [f nil]",
                "LPOP l 2 -> [message x]", "SUBSCRIBE a b -> [subscribe a 1]", "receives [message a hi]",
                "GET k -> ERR subscribed");
    }

    @Property(seed = "2", tries = 200)
    void respKeepsTheWholeOfEachArgument(@ForAll Random random, @ForAll @Size(min = 1) List<byte[]> arguments) {
        String[] words = arguments.stream().map(bytes -> new String(bytes, ISO_8859_1)).toArray(String[]::new);
        var values = new ArrayList<RespValue>();
        feed(random, command(words).repeat(2), new RespReader(values::add)::add);
        assertThat(values).hasSize(2).allSatisfy(value -> assertThat(value.items())
                .map(item -> ISO_8859_1.decode(item.bytes()).toString()).containsExactly(words));
    }

    @Property(seed = "1", tries = 20)
    void respHasNoCredentials(@ForAll Random random) {
        events.clear();
        var decoder = new RespDecoder(event -> events.add(event.text()));
        feed(random,
                command("AUTH", "ann", "x") + command("CONFIG", "SET", "requirepass", "x") + command("GET", "api_key")
                        + command("HGETALL", "h"),
                decoder::fromClient);
        feed(random, "-WRONGPASS\r\n+OK\r\n$1\r\nx\r\n" + command("password", "x", "name", "ann"), decoder::fromServer);
        assertThat(events).containsExactly("AUTH *** *** -> WRONGPASS", "CONFIG SET requirepass *** -> OK",
                "GET api_key -> ***", "HGETALL h -> [password *** name ann]");
    }

    @Property(seed = "1", tries = 20)
    void mySqlMasksAColumnWithTheNameOfASecret(@ForAll Random random) {
        events.clear();
        var decoder = new MySqlDecoder(
                new MySqlSession(() -> new Overlaps().begin("app"), event -> events.add(event.text())));
        String eof = "\376\0\0\2\0";
        feed(random, packets("\nversion"), decoder::fromServer);
        feed(random, packets("\0\2\0\10" + "\0".repeat(28), "password"), decoder::fromClient);
        feed(random, packets("\1\3", "\0\0\0\2\0\0\0"), decoder::fromServer);
        feed(random, packets("\3\0\1select * from t"), decoder::fromClient);
        feed(random, packets("\1", "\3def\0\1t\1t\10password\3\0\0\0\0\0", eof, "\1x", eof), decoder::fromServer);
        assertThat(events).containsExactly("select * from t -> ***");
    }

    @Property(seed = "1", tries = 100)
    void theWritesOfRedis(@ForAll Random random) {
        var effects = new ArrayList<SideEffect>();
        var decoder = new ServerEffects().detect(command("PING").getBytes(ISO_8859_1), new byte[0]).orElseThrow();
        feed(random, command("GET", "k") + command("SET", "lock", "1", "NX") + command("SET", "user:7", "x")
                + command("SET", "session:7", "x", "EX", "9") + command("MULTI") + command("INCR", "lost")
                + command("EXEC")
                + command("MULTI") + command("DECRBY", "stock", "2") + command("RPUSH", "jobs", "a") + command("EXEC")
                + command("HSET", "k", "f", "v") + command("EVAL", "return 1", "0"),
                bytes -> decoder.fromClient(bytes, effects::add));
        feed(random, "_ _ +OK +OK +OK +QUEUED *-1 +OK +QUEUED +QUEUED *2 :1 :1 -WRONGTYPE :1 ".replace(" ", "\r\n"),
                decoder::fromServer);
        assertThat(effects).map(effect -> effect.kind() + " " + effect.traits()).containsExactly(
                "write to key user:* [REPEATABLE]", "write to key session:* [REPEATABLE, OPTIONAL]",
                "write to key stock []",
                "record for jobs [REPEATABLE]", "the command EVAL []");
    }

    /** This client has query attributes, which MariaDB lacks, and the EOF packets of older drivers. */
    @Property(seed = "1", tries = 200)
    void mySql(@ForAll Random random) {
        events.clear();
        var decoder = new MySqlDecoder(
                new MySqlSession(() -> new Overlaps().begin("app"), event -> events.add(event.text())));
        String eof = "\376\0\0\2\0";
        feed(random, packets("\nversion"), decoder::fromServer);
        feed(random, packets("\0\2\0\10" + "\0".repeat(28), "password"), decoder::fromClient);
        feed(random, packets("\1\3", "\0\0\0\2\0\0\0"), decoder::fromServer);
        feed(random, packets("\3\0\1select n from t", "\3\0\1delete from t"), decoder::fromClient);
        feed(random, packets("\1", "column\3\0\0\0\0\0", eof, "\1x", "\0", eof), decoder::fromServer);
        assertThat(decoder.unanswered()).get().hasToString("delete from t");
        feed(random, packets("\0\2\0\2\0\0\0"), decoder::fromServer);
        assertThat(events).containsExactly("select n from t -> x and 1 more", "delete from t -> DELETE 2");
    }
}
