package dev.detsim.net.call;

import dev.detsim.net.protocol.GrpcCalls;
import dev.detsim.net.protocol.Protocol.Side;
import java.util.Optional;

/**
 * Stands between the writes of both ends of a TCP connection and their send buffers. What it passes on to an {@link Outlet} travels as any
 * other bytes do, so all faults of the network still apply.
 */
public sealed interface CallProxy permits GrpcProxy, StreamProxy {
    /** Takes all of these bytes. The array is valid only during the call. */
    void write(Side sender, byte[] bytes, int offset, int length);

    /** Ends a direction after all of its bytes. */
    void finish(Side sender);

    /** Returns the number of held bytes that take up room in the send buffer. */
    default long held(Side sender) {
        return 0;
    }

    /** Returns whether the connection carries gRPC, or may still turn out to. */
    default boolean isGrpc() {
        return false;
    }

    /** Returns what a write would complete of a gRPC call. */
    default Optional<GrpcCalls.Write> peek(Side sender, byte[] bytes, int offset, int length) {
        return Optional.empty();
    }
}
