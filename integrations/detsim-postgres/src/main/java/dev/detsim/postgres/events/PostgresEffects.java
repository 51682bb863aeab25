package dev.detsim.postgres.events;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.EffectProtocol;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.servers.common.PreparedTransactions;
import dev.detsim.servers.common.SqlEffects;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reports the writes that PostgreSQL has committed. */
public final class PostgresEffects implements EffectProtocol {
    /** The major version in a startup message, and the first half of the code that asks for encryption. */
    private static final Set<Integer> FIRST_CODES = Set.of(3, 1234);
    private static final byte[] NOTHING = {};

    private final PreparedTransactions prepared = new PreparedTransactions();

    /** For the service loader. */
    public PostgresEffects() {
    }

    @Override
    public Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer) {
        var in = ByteBuffer.wrap(fromClient);
        boolean isPostgres = fromClient.length >= 2 * Integer.BYTES && in.getInt() == fromClient.length
                && FIRST_CODES.contains((int) in.getShort());
        return isPostgres ? Optional.of(new Decoder(new SqlEffects(prepared))) : Optional.empty();
    }

    private static final class Decoder implements EffectDecoder {
        private final SqlEffects writes;
        private final SessionLog log;

        Decoder(SqlEffects writes) {
            this.writes = writes;
            log = new SessionLog(writes);
        }

        @Override
        public void fromClient(byte[] bytes, Consumer<SideEffect> effects) {
            writes.reportTo(effects);
            step(bytes, NOTHING);
        }

        @Override
        public void fromServer(byte[] bytes) {
            step(NOTHING, bytes);
        }

        private void step(byte[] input, byte[] output) {
            log.step(input, output, "");
            if (log.isBroken()) {
                throw new UnsupportedOperationException("a message cannot be decoded");
            }
        }
    }
}
