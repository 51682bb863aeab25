package dev.detsim.servers.events;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.EffectProtocol;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.PreparedTransactions;
import dev.detsim.servers.common.SqlEffects;
import dev.detsim.servers.common.SqlStatement;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the writes that Redis, Valkey, MySQL and MariaDB have committed. */
public final class ServerEffects implements EffectProtocol {
    private final PreparedTransactions prepared = new PreparedTransactions();

    /** For the service loader. */
    public ServerEffects() {
    }

    @Override
    public Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer) {
        var writes = new Writes(new SqlEffects(prepared));
        boolean clientBegins = fromClient.length > 0;
        return Optional.ofNullable(SessionDecoder.detect(clientBegins ? fromClient : fromServer, clientBegins, writes,
                () -> writes.tables)).map(session -> new Decoder(session, writes));
    }

    private static final class Writes implements Observer {
        final RedisEffects keys = new RedisEffects();
        final SqlEffects tables;
        Consumer<SideEffect> effects = effect -> {};

        Writes(SqlEffects tables) {
            this.tables = tables;
        }

        @Override
        public void event(Event event) {
            // Events are for reports.
        }

        @Override
        public void submitted(RespValue command) {
            keys.submitted(command, effects);
        }

        @Override
        public void submitted(SqlStatement statement) {
            tables.reportTo(effects);
            tables.submitted(statement);
        }

        @Override
        public void answered(RespValue reply) {
            keys.answered(reply);
        }
    }

    private record Decoder(SessionDecoder session, Writes writes) implements EffectDecoder {
        @Override
        public void fromClient(byte[] bytes, Consumer<SideEffect> effects) {
            writes.effects = effects;
            session.fromClient(bytes);
        }

        @Override
        public void fromServer(byte[] bytes) {
            session.fromServer(bytes);
        }
    }
}
