package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.util.concurrent.Exchanger;

/** Two producers swap full buffers for empty ones at one place: they may meet each other there, and not the consumer. */
final class ProducersMeet {
    private static final String EMPTY = "empty";

    private ProducersMeet() {
    }

    static void wrong() throws Exception {
        var place = new Exchanger<String>();
        run(place, place);
    }

    static void right() throws Exception {
        run(new Exchanger<>(), new Exchanger<>());
    }

    private static void run(Exchanger<String> first, Exchanger<String> second) throws InterruptedException {
        Crew.run(producer(first), producer(second), () -> {
            first.exchange(EMPTY);
            second.exchange(EMPTY);
        });
    }

    private static Program producer(Exchanger<String> place) {
        return () -> Crew.check(EMPTY.equals(place.exchange("full")), "a full buffer for a full one");
    }
}
