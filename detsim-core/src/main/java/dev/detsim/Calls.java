package dev.detsim;

import java.util.List;
import java.util.function.Predicate;

/**
 * A selection of {@link Call}s, with which a test scripts an interleaving. All other choices still come from the seed.
 *
 * {@snippet :
 * CallHold first = sim.network().calls("shop.Orders/Place").from(client).holdNext();
 * // start the call on another thread
 * first.await();
 * // whatever happens here overtakes the call
 * first.release();
 * }
 *
 * <p>A hold sees the messages that are sent after it was created, also within a node. If several holds select a message, the oldest gets it.
 * A held message delays the later messages of its gRPC call, or of its TCP connection for other protocols.
 */
public interface Calls {
    /** Selects the calls that this node makes. */
    Calls from(Node caller);

    /** Selects the calls to this node. */
    Calls to(Node target);

    /**
     * Selects calls by their content. A hold asks the filter once for each message, which is then the call's {@link Call#request} or
     * {@link Call#reply}. The filter runs in the test's process, and must not wait.
     */
    Calls only(Predicate<Call> filter);

    /** Holds the next request. */
    CallHold holdNext();

    /** Holds the next reply, or the status of a gRPC call that ends without one. The call has then taken effect. */
    CallHold holdNextReply();

    /** Holds every request until the hold ends. */
    CallHold holdAll();

    /** Returns the selected calls that were sent since the first use of {@link Network#calls()}, in the order of their first messages. */
    List<Call> list();
}
