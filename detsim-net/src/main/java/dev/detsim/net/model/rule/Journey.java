package dev.detsim.net.model.rule;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A packet on its way from one host to another, as a rule sees it.
 *
 * @param begin    when it sets out, in nanoseconds
 * @param from     number of the host that sends it
 * @param to       number of the host that it is for; -1 if there is none at that address
 * @param source   address and port of the socket that sends it
 * @param target   address and port that it is for
 * @param length   bytes of data in it; 0 for a bare acknowledgement
 * @param datagram whether it is UDP's, or a message's, which nobody sends again
 * @param message  the object that is sent without a socket, or null
 * @param fragments the number of IP packets that it travels in
 */
public record Journey(long begin, int from, int to, InetSocketAddress source, InetSocketAddress target, int length,
        boolean datagram, @Nullable Object message, int fragments) {
}
