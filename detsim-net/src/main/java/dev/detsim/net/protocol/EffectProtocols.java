package dev.detsim.net.protocol;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.EffectProtocol;
import dev.detsim.core.effect.EffectSink;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.Protocol.Side;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the decoder of side effects for each connection of a run. */
public final class EffectProtocols {
    /** Number of a client's bytes after which the protocol is chosen, even if the server has not written yet. */
    private static final int LONGEST_START = 4096;
    private static final byte[] NOTHING = {};

    private final EffectSink sink;
    private @Nullable List<EffectProtocol> protocols;

    /** Loaded by the first connection, because a service loader opens every jar on the class path. */
    private static final class Installed {
        static final List<ServiceLoader.Provider<EffectProtocol>> PROVIDERS =
                ServiceLoader.load(EffectProtocol.class, EffectProtocol.class.getClassLoader()).stream().toList();
    }

    /** Creates the protocols of one run. */
    public EffectProtocols(EffectSink sink) {
        this.sink = sink;
    }

    private List<EffectProtocol> protocols() {
        if (protocols == null) {
            protocols = Stream.concat(Stream.<EffectProtocol>of(HttpEffects::detect, new KafkaEffects()),
                    Installed.PROVIDERS.stream().map(ServiceLoader.Provider::get)).toList();
        }
        return protocols;
    }

    /** Returns the observer of a new connection to a host. */
    public Connection open(String server) {
        return new Connection(server);
    }

    /** Decodes the bytes of one connection as they are written. */
    public final class Connection {
        private final String server;
        private final ByteArrayOutputStream start = new ByteArrayOutputStream();
        private @Nullable EffectDecoder decoder;
        private @Nullable Consumer<SideEffect> latest;
        /** The placeholder for all further requests; null while the connection is understood. */
        private @Nullable SideEffect unknown;

        private Connection(String server) {
            this.server = server;
        }

        /** Takes the next bytes that one side has written. A decoder's exception never reaches the program. */
        public void write(Side sender, byte[] bytes, int offset, int length) {
            DetsimMode.enterReal();
            try {
                if (sender == Side.CLIENT) {
                    if (latest == null) {
                        sink.atEnd(this::decodeUnanswered);
                    }
                    latest = sink.request();
                }
                if (unknown == null) {
                    attempt(() -> decode(sender, Arrays.copyOfRange(bytes, offset, offset + length)));
                } else if (sender == Side.CLIENT) {
                    reportUnknown();
                }
            } finally {
                DetsimMode.exitReal();
            }
        }

        /** The server of a protocol such as syslog never writes. */
        private void decodeUnanswered() {
            if (decoder == null && unknown == null) {
                attempt(() -> detect(NOTHING));
            }
        }

        private void attempt(Runnable decoding) {
            try {
                decoding.run();
            } catch (RuntimeException undecodable) {
                unknown = SideEffect.unknown(
                        "a connection to " + server + " (" + (undecodable instanceof UnsupportedOperationException
                                ? undecodable.getMessage() : "it cannot be decoded") + ")");
                reportUnknown();
            }
        }

        private void reportUnknown() {
            if (latest != null && unknown != null) {
                latest.accept(unknown);
            }
        }

        private void decode(Side sender, byte[] bytes) {
            if (decoder != null && sender == Side.CLIENT) {
                decoder.fromClient(bytes, requireNonNull(latest));
            } else if (decoder != null) {
                decoder.fromServer(bytes);
            } else if (sender == Side.SERVER) {
                detect(bytes);
            } else {
                start.writeBytes(bytes);
                if (start.size() >= LONGEST_START) {
                    detect(NOTHING);
                }
            }
        }

        private void detect(byte[] fromServer) {
            byte[] fromClient = start.toByteArray();
            decoder = protocols().stream().flatMap(protocol -> protocol.detect(fromClient, fromServer).stream())
                    .findFirst()
                    .orElseThrow(() -> new UnsupportedOperationException("it uses TLS, or an unknown protocol"));
            if (latest != null) {
                decode(Side.CLIENT, fromClient);
            }
            decode(Side.SERVER, fromServer);
        }
    }
}
