package dev.detsim.servers.events;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.EffectProtocol;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.servers.common.SqlEffects;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the writes that Redis, Valkey, MySQL and MariaDB have committed. */
public final class ServerEffects implements EffectProtocol {
    /** For the service loader. */
    public ServerEffects() {
    }

    @Override
    public Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer) {
        var keys = new RedisEffects();
        var tables = new SqlEffects();
        boolean clientBegins = fromClient.length > 0;
        return Optional
                .ofNullable(
                        SessionDecoder.detect(clientBegins ? fromClient : fromServer, clientBegins, keys, () -> tables))
                .map(session -> new Decoder(session, keys, tables));
    }

    private record Decoder(SessionDecoder session, RedisEffects keys, SqlEffects tables) implements EffectDecoder {
        @Override
        public void fromClient(byte[] bytes, Consumer<SideEffect> effects) {
            keys.reportTo(effects);
            tables.reportTo(effects);
            session.fromClient(bytes);
        }

        @Override
        public void fromServer(byte[] bytes) {
            session.fromServer(bytes);
        }
    }
}
