package dev.detsim.net.protocol;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reports each HTTP/1.1 request with an unsafe method (RFC 9110, 9.2) that the server answers without an error. */
final class HttpEffects implements EffectDecoder, HttpDecoder.Listener {
    /** Maximum number of characters that are kept of a request's headers, and of its body. */
    private static final int MAX_KEPT = 16_384;
    /** A header, parameter or field that identifies a repeat, followed by its value. */
    private static final Pattern KEY = Pattern.compile("(?i)(?:idempoten|dedup|nonce|client[-_]?token"
            + "|(?:request|message|event|transaction)[-_]?(?:id|key))[\\w-]*+\"?\\s*+[:=>]\\s*+\"?([^\\s\"&,<}]++)");
    /** The last segment of a path that only reads, although its method is POST. */
    private static final Pattern QUERY = Pattern.compile("(?i).*/_?(token|search|query|validate|introspect)/?");

    private final HttpDecoder decoder = new HttpDecoder(this);
    private @Nullable Request latest;
    private Consumer<SideEffect> effects = _ -> {};

    private static final class Request {
        final String method;
        final String target;
        final Consumer<SideEffect> effects;
        final StringBuilder headers = new StringBuilder();
        final StringBuilder body = new StringBuilder();

        Request(String method, String target, Consumer<SideEffect> effects) {
            this.method = method;
            this.target = target;
            this.effects = effects;
        }
    }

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
        var request = new Request(method, target, effects);
        latest = request;
        return status -> answered(request, status);
    }

    @Override
    public void content(String text, boolean isHeader) {
        if (latest != null) {
            StringBuilder kept = isHeader ? latest.headers : latest.body;
            kept.append(isHeader ? text + "\n" : text).setLength(Math.min(kept.length(), MAX_KEPT));
        }
    }

    private static void answered(Request request, int status) {
        if (status >= 400 || request.method.matches("GET|HEAD|OPTIONS|TRACE")) {
            return;
        }
        String path = request.target.replaceFirst("\\?.*", "").replaceFirst("^\\w+://[^/]*", "");
        String values = request.target.substring(request.target.indexOf(path) + path.length()) + "\n" + request.body;
        // A client may add a new request ID to each attempt, so only the most specific key counts.
        String key = KEY.matcher(values + "\n" + request.headers).results()
                .min(Comparator.comparing(found -> !found.group().matches("(?is)idempoten.*")))
                .map(found -> found.group(1)).orElse("");
        if (!QUERY.matcher(path).matches()) {
            request.effects.accept(SideEffect.of(SideEffect.Type.REQUEST, request.method, SideEffect.withoutIds(path))
                    .withValues(values).withKey(key)
                    .withIf(request.method.matches("PUT|DELETE"), SideEffect.Trait.REPEATABLE));
        }
    }
}
