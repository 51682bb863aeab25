package dev.detsim.core.run;

import dev.detsim.Node;
import dev.detsim.SimBody;

/**
 * A body that says which class it belongs to: the static state of that class and of those nested in it is one for all nodes
 * of a world, where that of any other class is one for each process. For other bodies, such as lambdas, it is the class that
 * they are written in.
 */
public interface HostedBody extends SimBody {
    /** The test class. */
    Class<?> host();

    /** Returns whether the test can call {@code Sim.always} and {@code Sim.eventually}, which plain tests cannot. */
    default boolean hasConditions() {
        return true;
    }

    /** Sets what the process of this body finds: system properties, and variables of the environment. */
    default void prepare(Node node) {
        // most bodies find what every node does
    }

    /** Sets what the process of a body finds, if it says so. */
    static void prepare(SimBody body, Node node) {
        if (body instanceof HostedBody hosted) {
            hosted.prepare(node);
        }
    }

    /** The name of the outermost class that a body belongs to. */
    static String hostOf(SimBody body) {
        Class<?> type = body instanceof HostedBody hosted ? hosted.host() : body.getClass();
        return type.getNestHost().getName();
    }
}
