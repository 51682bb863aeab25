package dev.detsim.core.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each piece of evidence is necessary for a loop of messages. */
class ResendsTest {
    private static final long MILLI = 1_000_000;
    private static final int MESSAGES = 2_000;

    private final Resends resends = new Resends();
    private final ProcessState follower = new ProcessState("follower", 1);
    private long now;

    @BeforeEach
    void writeToBothDisks() {
        var leader = new ProcessState("leader", 1);
        for (int i = 0; i < 32; i++) {
            resends.diskChanged(leader);
            resends.diskChanged(follower);
        }
    }

    private static byte[] entry(long callId, long data) {
        return ByteBuffer.allocate(32).putLong(callId).put("append entry".getBytes(UTF_8)).putLong(data).array();
    }

    /** Sends messages at an interval, and returns how many belong to a loop. */
    private long inLoop(String sender, String receiver, long interval, IntFunction<byte[]> messages) {
        return IntStream.range(0, MESSAGES)
                .filter(i -> resends.isInLoop(sender, receiver, messages.apply(i), now += interval)).count();
    }

    private long inLoop(IntFunction<byte[]> messages) {
        return inLoop("leader", "follower", MILLI, messages);
    }

    @Test
    void repetitionsMayHaveACallIdAndMayAlternate() {
        assertThat(inLoop(_ -> entry(0, 7))).isBetween(1_490L, 1_510L);
        resends.progressed();
        assertThat(inLoop(i -> entry(i, 7))).isBetween(1_490L, 1_510L);
        resends.progressed();
        assertThat(inLoop(i -> entry(i, i % 3))).isBetween(1_490L, 1_510L);
    }

    @Test
    void aLoopThatWasSlowedDownRemainsOne() {
        inLoop(i -> entry(i, 7));

        assertThat(inLoop("leader", "follower", 50 * MILLI, i -> entry(i, 7))).isEqualTo(MESSAGES);
    }

    @Test
    void entriesWithAnIndexAndDataAreNew() {
        assertThat(inLoop(i -> entry(i, i))).isZero();
    }

    @Test
    void bareIndexesAndFillerAreNoEvidence() {
        assertThat(inLoop(i -> ByteBuffer.allocate(8).putLong(i).array())).isZero();
        assertThat(inLoop(i -> ByteBuffer.allocate(1_000).putLong(i).array())).isZero();
        assertThat(inLoop(_ -> new byte[1_000])).isZero();
    }

    @Test
    void aHeaderMayBeWrittenApartFromItsData() {
        assertThat(inLoop(i -> i % 2 == 0 ? entry(0, 0) : ByteBuffer.allocate(4).putInt(i).array())).isZero();
    }

    @Test
    void heartbeatsAreTooSlow() {
        assertThat(inLoop("leader", "follower", 5 * MILLI, i -> entry(i, 7))).isZero();
    }

    @Test
    void bothNodesMustBeDurable() {
        assertThat(inLoop("leader", "cache", MILLI, i -> entry(i, 7))).isZero();
        assertThat(inLoop("cache", "leader", MILLI, i -> entry(i, 7))).isZero();
    }

    @Test
    void acknowledgmentsOfNewDataAreNoLoop() {
        assertThat(inLoop("follower", "leader", MILLI, i -> {
            resends.isInLoop("leader", "follower", entry(i, i), now);
            return entry(i, -1);
        })).isZero();
    }

    @Test
    void aDiskChangeEndsALoop() {
        inLoop(i -> entry(i, 7));

        resends.diskChanged(follower);

        assertThat(resends.isInLoop("leader", "follower", entry(0, 7), now)).isFalse();
    }
}
