package dev.detsim.servers.events;

import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.SqlStatement;

/** Takes what a {@link SessionDecoder} has found. */
@FunctionalInterface
interface Observer {
    /** Takes a request together with its answer, unless it is routine. */
    void event(Event event);

    /** Takes a statement that the client has sent. */
    default void submitted(SqlStatement statement) {
    }

    /** Takes a command of Redis that the client has sent. */
    default void submitted(RespValue command) {
    }

    /** Takes the reply to the oldest of those commands. */
    default void answered(RespValue reply) {
    }

    /** Takes each single request or answer. */
    default void message(String summary) {
    }
}
