package dev.detsim.servers.events;

import dev.detsim.servers.common.Event;

/** Takes what a {@link SessionDecoder} has found. */
@FunctionalInterface
interface Observer {
    /** Takes a request together with its answer, unless it is routine. */
    void event(Event event);

    /** Takes a command of Redis with its reply. */
    default void answered(RespValue command, RespValue reply) {
    }

    /** Takes each single request or answer. */
    default void message(String summary) {
    }
}
