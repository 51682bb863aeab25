package dev.detsim.core.effect;

import java.util.function.Consumer;

/** Collects the side effects of a run. */
@FunctionalInterface
public interface EffectSink {
    /** Notes that the running thread writes to a server, and returns the consumer of that request's effects. Call both in real mode. */
    Consumer<SideEffect> request();

    /** Registers a task that reports the requests that are still undecided at the end of the run. It runs in real mode. */
    default void atEnd(Runnable task) {
    }
}
