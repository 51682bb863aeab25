package dev.detsim.core.world.handling;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.vm.SimThread;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The calls of {@code accept} in a run. Use it in real mode. */
final class Listeners {
    /** The latest call of the main code in each thread. */
    private final Map<Integer, Accept> byThread = new HashMap<>(); // never iterated
    private final Map<Integer, Port> ports = new HashMap<>(); // never iterated

    private static final class Port {
        int calls;
        boolean hasServed;
        boolean acceptsAgain;
    }

    /** One call, and its number among those on its port. */
    record Accept(Calls.Listener listener, OwnStack stack, Port port, int number) {
        /** Returns whether its port has had a connection, and a further call after that. */
        boolean acceptsAgain() {
            return port.acceptsAgain;
        }

        boolean hasServed() {
            return port.hasServed;
        }

        /** Returns whether any thread has called {@code accept} on its port since. */
        boolean isFollowed() {
            return port.calls > number;
        }
    }

    void accepts(SimThread thread, Calls.Listener listener, OwnStack stack) {
        Port port = ports.computeIfAbsent(listener.port(), _ -> new Port());
        var accept = new Accept(listener, stack, port, ++port.calls);
        if (stack.isOfMain()) {
            byThread.put(thread.number, accept);
        }
        port.acceptsAgain |= port.hasServed;
        port.hasServed |= listener.hasWaitingConnection();
    }

    /** Returns a thread's latest call, if its listener is still open and it is still the thread that serves it. */
    Optional<Accept> of(SimThread thread) {
        return Optional.ofNullable(byThread.get(thread.number))
                .filter(accept -> !accept.listener.isClosed() && !accept.isFollowed());
    }
}
