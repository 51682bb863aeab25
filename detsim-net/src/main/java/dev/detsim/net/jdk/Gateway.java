package dev.detsim.net.jdk;

import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.tcp.Endpoint;

/** Stands between a socket and its {@link Endpoint}, and changes what the peer seems to do. Its methods have the contracts of that class. */
sealed interface Gateway permits FailingGateway, FaultyPeer {
    int read(byte[] to, int offset, int length) throws ErrnoException;

    int write(byte[] from, int offset, int length) throws ErrnoException;

    int available();

    /** Returns the events of interest that are ready, given those of the endpoint. */
    int ready(int ofEndpoint, int interest);
}
