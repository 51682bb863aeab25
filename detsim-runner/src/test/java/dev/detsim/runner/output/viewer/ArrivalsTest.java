package dev.detsim.runner.output.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Transfer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArrivalsTest {
    private final Arrivals arrivals = new Arrivals();
    private int count;

    private List<Integer> add(Payload payload, long end, Transfer bytes) {
        return arrivals.sendersOf(count++,
                new TraceEvent(0, 0, "a", "", Kind.NETWORK, payload, new Reach("b", end, Optional.of(bytes))));
    }

    private void sendPacket(long stream, long from, long to, long end) {
        assertThat(add(EventPictureTest.packet(1, end == Reach.NEVER), end, new Transfer(stream, from, to, false)))
                .isEmpty();
    }

    private List<Integer> message(long stream, long position, long to, boolean isArrival) {
        return add(new Payload.Message(!isArrival, "ping", "b"), 0, new Transfer(stream, position, to, isArrival));
    }

    @Test
    void equalMessagesOnTwoConnectionsAreToldApart() {
        message(1, 0, 4, false);
        sendPacket(1, 0, 4, 9);
        message(2, 0, 4, false);
        sendPacket(2, 0, 4, 9);
        assertThat(message(2, 0, 4, true)).containsExactly(2, 3);
        assertThat(message(1, 0, 4, true)).containsExactly(0, 1);
    }

    @Test
    void messagesThatArriveTogetherKeepTheirOwnPackets() {
        message(1, 3, 4, false);
        sendPacket(1, 0, 4, 9);
        message(1, 7, 8, false);
        sendPacket(1, 4, 8, 9);
        assertThat(message(1, 3, 4, true)).containsExactly(0, 1);
        assertThat(message(1, 7, 8, true)).containsExactly(2, 3);
    }

    @Test
    void onlyTheLastRetransmissionArrives() {
        sendPacket(1, 0, 4, 9);
        sendPacket(1, 0, 4, Reach.NEVER);
        sendPacket(1, 0, 4, 99);
        sendPacket(1, 4, 8, 99);
        assertThat(add(new Payload.Arrival(4, "a"), 0, new Transfer(1, 0, 4, true))).containsExactly(2);
    }
}
