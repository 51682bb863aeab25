package dev.detsim.net.protocol;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Reports the effects of the HTTP/1.1 requests on one connection, when the server answers them. */
final class HttpEffects implements EffectDecoder, HttpDecoder.Listener {
    private final HttpDecoder decoder = new HttpDecoder(this);
    private @Nullable HttpCall latest;
    private Consumer<SideEffect> effects = _ -> {};

    static Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer) {
        return HttpRequest.begins(fromClient, 0, fromClient.length) ? Optional.of(new HttpEffects()) : Optional.empty();
    }

    @Override
    public void fromClient(byte[] bytes, Consumer<SideEffect> receiver) {
        effects = receiver;
        decode(Side.CLIENT, bytes);
    }

    @Override
    public void fromServer(byte[] bytes) {
        decode(Side.SERVER, bytes);
    }

    private void decode(Side sender, byte[] bytes) {
        if (!decoder.decode(sender, ByteBuffer.wrap(bytes), _ -> {})) {
            throw new UnsupportedOperationException("it has left HTTP/1.1");
        }
    }

    @Override
    public IntConsumer request(String method, String target) {
        var call = new HttpCall(method, target);
        Consumer<SideEffect> receiver = effects;
        latest = call;
        return status -> call.effects(status).forEach(receiver);
    }

    @Override
    public void header(String line) {
        if (latest != null) {
            latest.addHeader(line);
        }
    }

    @Override
    public void body(ByteBuffer part) {
        if (latest != null) {
            latest.addBody(part);
        }
    }
}
