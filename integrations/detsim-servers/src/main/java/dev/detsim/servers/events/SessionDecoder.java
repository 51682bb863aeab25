package dev.detsim.servers.events;

import dev.detsim.servers.common.TransactionLog;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows one client's connection. Bytes can be split anywhere. A decoder throws if it cannot continue. */
interface SessionDecoder {
    /** Returns the decoder for a connection that begins with these bytes, or null. Any server that speaks a known protocol gets one. */
    static @Nullable SessionDecoder detect(byte[] first, boolean isFromClient, Observer observer,
            Supplier<TransactionLog> transactions) {
        if (isFromClient) {
            return first[0] == '*' ? new RespDecoder(observer) : null;
        }
        return MySqlDecoder.isGreeting(first) ? new MySqlDecoder(new MySqlSession(transactions, observer)) : null;
    }

    /** Decodes the next bytes of one side. Returns the reason if the rest of the connection cannot be decoded. */
    default Optional<String> feed(byte[] bytes, boolean isFromClient) {
        try {
            if (isFromClient) {
                fromClient(bytes);
            } else {
                fromServer(bytes);
            }
            return Optional.empty();
        } catch (RuntimeException e) {
            return Optional.of(e instanceof UnsupportedOperationException ? String.valueOf(e.getMessage())
                    : "detsim cannot decode it");
        }
    }

    void fromClient(byte[] bytes);

    void fromServer(byte[] bytes);

    /** Returns the oldest request without an answer, which {@code toString} describes. It stays the same object until it is answered. */
    Optional<?> unanswered();
}
