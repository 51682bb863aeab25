package dev.detsim.net.call;

import dev.detsim.core.driver.Host;
import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.Protocol.Side;

/** The two ends of a TCP connection that has a {@link CallProxy}. */
record Connection(Host client, Host server, Outlet fromClient, Outlet fromServer) {
    Route route() {
        return new Route(client.name(), server.name());
    }

    Outlet from(Side sender) {
        return sender == Side.CLIENT ? fromClient : fromServer;
    }
}
