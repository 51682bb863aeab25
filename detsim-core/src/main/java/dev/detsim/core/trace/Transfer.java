package dev.detsim.core.trace;

/**
 * The part of a stream that a network event sends or receives. It identifies the other end of a packet or a message.
 *
 * @param stream the ID of one direction of a connection, or of one datagram
 * @param from   the first position; for a message, the position that identifies it
 * @param to     the position after the last one
 */
public record Transfer(long stream, long from, long to, boolean isArrival) {
}
