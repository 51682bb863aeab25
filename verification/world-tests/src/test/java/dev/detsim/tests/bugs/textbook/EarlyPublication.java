package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A constructor registers its object before it has set all fields: an event may come at once. */
final class EarlyPublication {
    private final String name;

    private EarlyPublication(List<EarlyPublication> listeners) {
        listeners.add(this);
        name = "listener";
    }

    private EarlyPublication() {
        name = "listener";
    }

    static void wrong() throws Exception {
        var listeners = new CopyOnWriteArrayList<EarlyPublication>();
        Crew.run(() -> new EarlyPublication(listeners), () -> event(listeners));
    }

    static void right() throws Exception {
        var listeners = new CopyOnWriteArrayList<EarlyPublication>();
        Crew.run(() -> listeners.add(new EarlyPublication()), () -> event(listeners));
    }

    private static void event(List<EarlyPublication> listeners) {
        listeners.forEach(listener -> Crew.check("listener".equals(listener.name), "a listener is not complete yet"));
    }
}
