package dev.detsim.postgres.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.Overlaps;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class SessionLogTest {
    private static final byte[] NOTHING = {};
    private static final byte[] STARTUP = join(8, 196608);
    private static final byte[] SYNC = message('S');
    private final Overlaps overlaps = new Overlaps();

    /** Strings end with a zero byte, and numbers are big-endian. */
    private static byte[] join(Object... parts) {
        var out = new ByteArrayOutputStream();
        for (Object part : parts) {
            out.writeBytes(switch (part) {
                case String text -> (text + "\0").getBytes(UTF_8);
                case Integer number -> ByteBuffer.allocate(4).putInt(number).array();
                case Short number -> ByteBuffer.allocate(2).putShort(number).array();
                case Character letter -> new byte[] {(byte) letter.charValue()};
                default -> (byte[]) part;
            });
        }
        return out.toByteArray();
    }

    private static byte[] message(char type, Object... body) {
        return join(type, join(body).length + 4, join(body));
    }

    private static byte[] row(char digit) {
        return message('D', (short) 1, 1, digit);
    }

    private SessionLog started(String name) {
        var log = new SessionLog(name, overlaps);
        log.step(STARTUP, message('Z', 'I'), "");
        return log;
    }

    private static List<String> query(SessionLog log, String sql, Object... answer) {
        return log.step(message('Q', sql), join(answer), "").stream().map(Event::text).toList();
    }

    @Test
    void aColumnWithTheNameOfASecretIsMasked() {
        byte[] columns = message('T', (short) 1, "password", 0, (short) 0, 25, (short) 0, 0, (short) 0);
        assertThat(
                query(started("a"), "select * from t", columns, row('x'), message('C', "SELECT 1"), message('Z', 'I')))
                .containsExactly("select * from t -> ***");
    }

    @Property(seed = "1", tries = 50)
    void theSizeOfTheChunksDoesNotMatter(@ForAll @IntRange(min = 1, max = 120) int size) {
        byte[] input = join(8, 80877103, STARTUP, message('P', "s", "select n from t where id = $1", (short) 1, 23),
                message('B', "", "s", (short) 1, (short) 1, (short) 1, 4, 7, (short) 0), message('E', "", 0), SYNC);
        byte[] output =
                join('N', message('1'), message('2'), row('5'), row('6'), message('C', "SELECT 2"), message('Z', 'I'));
        var log = new SessionLog("app#1", new Overlaps());
        var events = new ArrayList<Event>();
        for (int at = 0; at < input.length; at += size) {
            events.addAll(log.step(Arrays.copyOfRange(input, at, Math.min(input.length, at + size)), NOTHING, ""));
        }
        for (int at = 0; at < output.length; at += size) {
            events.addAll(log.step(NOTHING, Arrays.copyOfRange(output, at, Math.min(output.length, at + size)), ""));
        }
        assertThat(events).containsExactly(new Event("statement", "select n from t where id = 7 -> 5 and 1 more"));
    }

    @Property(seed = "2", tries = 300)
    void malformedMessagesAreReportedAtMostOnce(@ForAll byte[] request, @ForAll byte[] answer,
            @ForAll @IntRange(max = 3) int kind) {
        var log = started("app#1");
        var events = new ArrayList<Event>();
        for (int i = 0; i < 2; i++) {
            events.addAll(log.step(message("QPBE".charAt(kind), request), message("DTEC".charAt(kind), answer), ""));
        }
        assertThat(events).filteredOn(event -> event.text().contains("cannot be decoded")).hasSizeLessThan(2);
    }

    @Test
    void aLockWaitIsShownOnceAndThenItsError() {
        var log = started("app#1");

        assertThat(log.step(message('Q', "delete from t"), NOTHING, "tuple"))
                .containsExactly(new Event("lock wait", "waits for a lock (tuple) in delete from t"));
        assertThat(log.step(NOTHING, NOTHING, "tuple")).isEmpty();
        assertThat(log.step(NOTHING, join(message('E', "C40P01", "Mdeadlock detected", ""), message('Z', 'I')), ""))
                .containsExactly(new Event("statement", "delete from t -> ERROR 40P01: deadlock detected"));
    }

    @Test
    void onlyOverlappingTransactionsThatReadTheSameAndCommitAreHighlighted() {
        assertThat(secondEnd("select n from t", '0', "COMMIT")).hasSize(2).last().isEqualTo("""
                two overlapping transactions read the same data, and both committed a write:
                  a: select n from t -> 0
                  b: select n from t -> 0
                  a: update t set n = 1 -> UPDATE 1
                  a: COMMIT
                  b: update t set n = 1 -> UPDATE 1
                  b: COMMIT""");
        assertThat(secondEnd("select n from t", '1', "COMMIT")).containsExactly("COMMIT");
        assertThat(secondEnd("select n from t", '0', "ROLLBACK")).containsExactly("ROLLBACK");
        assertThat(secondEnd("select n from t for update", '0', "COMMIT")).containsExactly("COMMIT");
        assertThat(secondEnd("select n from settings", '0', "COMMIT")).containsExactly("COMMIT");
    }

    private List<String> secondEnd(String read, char secondResult, String end) {
        var one = started("a");
        var other = started("b");
        byte[] open = message('Z', 'T');
        query(one, read, row('0'), message('C', "SELECT 1"), open);
        query(other, read, row(secondResult), message('C', "SELECT 1"), open);
        query(one, "update t set n = 1", message('C', "UPDATE 1"), open);
        query(one, "COMMIT", message('C', "COMMIT"), message('Z', 'I'));
        query(other, "update t set n = 1", message('C', "UPDATE 1"), open);
        return query(other, end, message('C', end), message('Z', 'I'));
    }
}
