package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CausalChainTest {
    private static final StackTraceElement CHECK = new StackTraceElement("Shop", "check", "Shop.java", 99);

    private final List<TraceEvent> events = new ArrayList<>();

    private void add(String place, Kind kind, Payload payload, TraceEvent.Reach reach) {
        var names = (place + "/").split("/", -1);
        events.add(new TraceEvent(events.size(), events.size(), names[0], names[1], kind, payload, reach));
    }

    private void add(String place, Kind kind, Payload payload) {
        add(place, kind, payload, TraceEvent.Reach.NONE);
    }

    private void access(String place, String verb, String variable, Object value) {
        add(place, Kind.ACCESS,
                new Payload.Access(verb.equals("writes"), variable, Optional.empty(),
                        verb + " " + variable + " = " + value,
                        place.equals("test/main") ? CHECK : new StackTraceElement("Shop", "work", "Shop.java", 1),
                        variable, List.of(), false, Optional.empty()));
    }

    private void print(String place, String text) {
        add(place, Kind.OUTPUT, new Payload.Text(text));
    }

    private List<String> chain(int lines, List<TraceEvent> passing) {
        add("test/main", Kind.LINK, new Payload.Failing());
        return new CausalChain(events,
                new Clues(List.of(CHECK), Set.of(), Optional.empty(), Optional.empty(), passing, false))
                .rows(lines, _ -> 1).stream()
                .map(row -> (row.followsGap() ? "… " : "") + row.event().payload().text().replaceFirst(" at .*", ""))
                .toList();
    }

    @Test
    void followsTheCheckedValueBackThroughWritesAndLeavesOutOtherThreads() {
        access("test/a", "writes", "price", 3);
        access("test/x", "writes", "hits", 1);
        access("test/b", "reads", "price", 3);
        access("test/y", "reads", "hits", 1);
        access("test/b", "writes", "sum", 6);
        print("test/y", "unrelated");
        access("test/main", "reads", "sum", 6);
        assertThat(chain(10, List.of())).containsExactly("writes price = 3", "reads price = 3", "writes sum = 6",
                "reads sum = 6");
    }

    @Test
    void followsAPacketToTheThreadThatSentIt() {
        print("other/main", "unrelated");
        add("server/main", Kind.DISK, new Payload.DiskCall(Payload.DiskCall.Effect.FILE, "fsync log"));
        var address = new Payload.Packet.Address("10.0.0.1", 1);
        add("server/main", Kind.PACKET, new Payload.Packet(1, address, address, false, ""),
                new TraceEvent.Reach("test", events.size() + 1));
        add("test", Kind.LINK, new Payload.Wakeup("test/main", Location.UNKNOWN));
        assertThat(chain(10, List.of())).containsExactly("fsync log");
    }

    @Test
    void followsAWakeupToTheThreadThatCausedIt() {
        print("test/worker", "done");
        add("test/worker", Kind.LINK, new Payload.Wakeup("test/main", Location.UNKNOWN));
        print("test/worker", "later");
        assertThat(chain(10, List.of())).containsExactly("done");
    }

    @Test
    void startsFromAStuckThread() {
        print("test/stuck", "waiting for the lease");
        print("test/idle", "unrelated");
        events.add(new TraceEvent(events.size() + 1, 0, "test", "stuck", Kind.LINK, new Payload.Stuck(),
                TraceEvent.Reach.NONE));
        assertThat(chain(10, List.of())).containsExactly("waiting for the lease");
    }

    @Test
    void prefersWhatThePassingRunLacksAndMarksTheGap() {
        print("test/main", "retrying");
        print("test/main", "polling 1");
        print("test/main", "polling 2");
        var passing = List.copyOf(events.subList(1, 3));
        print("test/main", "giving up");
        assertThat(chain(2, passing)).containsExactly("retrying", "… giving up");
    }
}
