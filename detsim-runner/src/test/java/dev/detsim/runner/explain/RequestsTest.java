package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events have the form in which the integrations report them. */
class RequestsTest {
    private static List<TraceEvent> events(Kind kind, List<? extends Payload> payloads) {
        return IntStream.range(0, payloads.size()).mapToObj(index -> event(index, kind, payloads.get(index))).toList();
    }

    private static TraceEvent event(int step, Kind kind, Payload payload) {
        return new TraceEvent(step, step, "app", "loop", kind, payload, TraceEvent.Reach.NONE);
    }

    private static List<String> trail(List<TraceEvent> events, String message) {
        return new Requests(events).touchingReads(message).stream().flatMap(trail -> trail.events().stream())
                .map(event -> event.payload().text()).toList();
    }

    private static List<TraceEvent> ofServer(String type, String... texts) {
        return events(Kind.INTEGRATION, Stream.of(texts).map(text -> new Payload.Custom(type, text, false)).toList());
    }

    @Test
    void theCommandsOnTheKeyThatTheCheckReadAreListed() {
        var events = ofServer("command", "app#1: GET stock -> nil", "app#2: DEL stock -> 0", "app#2: SET price 5 -> OK",
                "app#1: SET stock 5 -> OK", "app#2: GET stock -> 5", "app#2: INCR requests -> 3");
        assertThat(trail(events, "expected: <4> but was: <5>")).containsExactly("app#1: GET stock -> nil",
                "app#2: DEL stock -> 0", "app#1: SET stock 5 -> OK", "app#2: GET stock -> 5");
    }

    @Test
    void theStatementsOnTheTableThatTheCheckReadAreListed() {
        var events = ofServer("statement", "app#1: UPDATE accounts SET balance = 5 WHERE id = 7 -> UPDATE 1",
                "app#1: INSERT INTO outbox VALUES (1) -> INSERT 0 1",
                "app#2: SELECT balance FROM accounts WHERE id = 7 -> SELECT 1");
        assertThat(trail(events, "wrong balance")).hasSize(2).allMatch(text -> text.contains("accounts"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"select o.total from customers c join orders o on o.customer = c.id",
        "select total from customers as c, orders o", "select \"total\" from \"public\".\"orders\"",
        "/* load from cache */ select total from orders", "with o as (select total from orders) select total from o",
        "select total, data -> 'note' from orders", "select total from orders where note = 'from audit' for update"})
    void eachTableOfAQueryCounts(String query) {
        var events = ofServer("statement", "app#1: update orders set total = 77 -> UPDATE 1",
                "app#1: insert into audit values (1) -> INSERT 0 1", "app#1: " + query + " -> 77");

        assertThat(trail(events, "77")).hasSize(2).first().asString().contains("update orders");
    }

    @Test
    void aQueryThatIsNotUnderstoodIsNamed() {
        var events =
                ofServer("statement", "app#1: update orders set total = 77 -> UPDATE 1", "app#1: select total() -> 77");

        assertThat(new Requests(events).touchingReads("77")).singleElement()
                .matches(trail -> trail.heading().startsWith("The last statement was not understood"));
        assertThat(trail(ofServer("statement", "app#1: select 1 -> 1"), "")).isEmpty();
    }

    @Test
    void aKeyCanBeANumberButIsNeverTheCountOfAScript() {
        var events = ofServer("command", "app#1: SET 42 old -> OK", "app#1: SET 1 x -> OK",
                "app#1: EVAL \"return 77\" 1 stock -> 77", "app#1: GET 42 -> old");

        assertThat(trail(events, "old")).containsExactly("app#1: SET 42 old -> OK", "app#1: GET 42 -> old");
        assertThat(trail(events.subList(0, 3), "77")).isEmpty();
    }

    @Test
    void theRequestsOnThePathThatTheCheckReadAreListed() {
        var events = events(Kind.NETWORK, Stream.of("POST /orders", "PUT /orders/12", "PUT /orders/1", "GET /orders/1")
                .map(request -> new Payload.Message(true, request + " HTTP/1.1", "shop")).toList());
        assertThat(trail(events, "")).containsExactly("sends POST /orders HTTP/1.1 to shop",
                "sends PUT /orders/1 HTTP/1.1 to shop", "sends GET /orders/1 HTTP/1.1 to shop");
    }

    @Test
    void onlyADelayedWriteNamesTheMessageThatFollows() {
        assertThat(carriedAfterDelayIn("SocketChannelImpl.write")).contains("SET stock 5");
        assertThat(carriedAfterDelayIn("ConcurrentHashMap.get")).isEmpty();
    }

    @Test
    void aWriteThatHasSentItsBytesNamesNoLaterMessage() {
        var delay = delayIn("SocketChannelImpl.write");
        assertThat(new Requests(List.of(sent(0, "DEL stock"), delay, sent(1, "INCR requests"))).carriedBy(delay))
                .isEmpty();
    }

    private static Optional<String> carriedAfterDelayIn(String call) {
        var delay = delayIn(call);
        return new Requests(List.of(delay, sent(1, "SET stock 5"))).carriedBy(delay);
    }

    private static TraceEvent sent(int step, String command) {
        return event(step, Kind.NETWORK, new Payload.Message(true, command, "redis"));
    }

    private static TraceEvent delayIn(String call) {
        var frame = Optional.of(new StackTraceElement("shop.Client", "send", "Client.java", 9));
        return event(0, Kind.HOLD_UP, new Payload.Delay(1, false, new Location(Optional.of(call), frame, frame)));
    }
}
