package dev.detsim.net.model;

import dev.detsim.net.protocol.Conversation;
import dev.detsim.net.protocol.EffectProtocols;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Watches a network; it must not change anything. */
public interface Tap {
    /**
     * A packet with {@code length} bytes of data set out, bare acknowledgements included; {@code travel} is its time in nanoseconds,
     * -1 if it is lost. {@code content} summarizes the protocol messages in it, and may be empty.
     */
    void segment(Link.Way way, int length, long now, long travel, String content);

    /** Bytes arrived. Called for each piece of what arrived, in order, after {@link #arrived}. */
    void bytes(byte[] bytes, int from, int length);

    /** Bytes of a connection arrived in order: {@code length} of them, or its end. */
    void arrived(long connection, long now, long length);

    /** A fault had an effect. */
    void effective(String fault);

    /** Something that tells the story of a run happened at a station. {@code detail} ends before the name of {@code peer}. */
    void event(int station, int peer, Supplier<String> detail);

    /** Bytes that belong to no recognized message have arrived at a station. */
    default void received(int station, int peer, long length) {
        event(station, peer, () -> "receives " + length + (length == 1 ? " byte from" : " bytes from"));
    }

    /** Like {@link #event}, for an event that rarely explains a failure. */
    default void routine(int station, int peer, Supplier<String> detail) {
        event(station, peer, detail);
    }

    /** A connection of {@code station} with {@code peer} fails. */
    default void failed(int station, int peer, String reason) {
        event(station, peer, () -> reason);
    }

    /** A packet from {@code station} does not reach {@code peer}. */
    void lost(int station, int peer);

    /** Returns the decoder of a new connection's messages; null unless the run records them. */
    default @Nullable Conversation newConversation() {
        return null;
    }

    /** Says which positions of a stream the events until {@link #transferEnds} send or receive. The stream of a datagram has one position. */
    default void transfers(long stream, long from, long to, boolean isArrival) {
        // only reports want to know
    }

    /** Ends what {@link #transfers} has begun. */
    default void transferEnds() {
        // only reports want to know
    }

    /** Returns the stream for a new datagram. It differs from the ID of any connection. */
    default long newDatagram() {
        return -1;
    }

    /** {@code station} sends a protocol message to {@code peer}, or receives one from it. */
    void message(int station, int peer, boolean isSent, String summary);

    /** Reports a datagram, or a write to a connection. */
    default void sent(int peer, byte[] bytes, int offset, int length) {
        // only the throttle and reports want to know
    }

    /** Returns the observer of a new connection's side effects; null unless the run compares them. */
    default EffectProtocols.@Nullable Connection effectsOf(HostStack server) {
        return null;
    }

    /** A connection was established. */
    void connected();
}
