package dev.detsim.workload;

import dev.detsim.Node;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The successive {@link Session}s of a client or reader. A new one follows each that has timed out or was killed. */
final class Sessions<C extends WorkloadClient, I, O> {
    private final String name;
    private final Options options;
    /** Null for the test's own process. */
    private final @Nullable Node node;
    private final Supplier<Session<C, I, O>> factory;
    private Session<C, I, O> current;

    /** Creates the sessions on the node of the client {@code index}. */
    Sessions(String name, int index, Options options, Supplier<Session<C, I, O>> factory) {
        this.name = name;
        this.options = options;
        this.factory = factory;
        node = options.nodes.isEmpty() ? null : options.nodes.get(index);
        current = factory.get();
    }

    Session<C, I, O> current() {
        return current;
    }

    /** Performs a task in the thread of a session, and waits for the result. */
    Session.Result perform(Task<C, I, O> task) throws InterruptedException {
        if (!current.isUsable()) {
            Callable<Session<C, I, O>> start = () -> factory.get().start(name);
            try {
                current = node == null ? start.call() : node.call(start);
            } catch (Exception nodeIsDown) {
                return new Session.Result(false, nodeIsDown);
            }
        }
        return current.perform(task, options.timeout);
    }

    void close() throws InterruptedException {
        current.close(options.timeout);
    }
}
