package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.effect.SideEffect.Trait;
import dev.detsim.core.effect.WireText;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** One whole HTTP request, and what it changes by RFC 9110. */
final class HttpCall {
    /** The methods that are safe in IANA's registry. A tunnel changes nothing either, although its traffic may. */
    private static final Set<String> SAFE =
            Set.of("GET", "HEAD", "OPTIONS", "TRACE", "QUERY", "PROPFIND", "REPORT", "SEARCH", "CONNECT");
    /** The other idempotent methods of HTTP and WebDAV. */
    private static final Set<String> IDEMPOTENT =
            Set.of("PUT", "DELETE", "MKCOL", "COPY", "MOVE", "PROPPATCH", "UNLOCK");
    /** A header, parameter or field that identifies a repeat, followed by its value. */
    private static final Pattern KEY = Pattern.compile("(?i)(?:idempoten|dedup|nonce|client[-_]?token"
            + "|(?:request|message|event|transaction)[-_]?(?:id|key))[\\w-]{0,40}+\"?[ \\t]*+[:=>][ \\t]*+\"?"
            + "([^\\s\"&,<{}\\[]++)");
    /** The values of a field that is unset, or is a flag. They identify nothing. */
    private static final Pattern NO_KEY = Pattern.compile("null|true|false|[0-]+");
    /** The last segment of a path that only reads, although its method is POST. */
    private static final Pattern QUERY = Pattern.compile("(?i)/_?(token|search|query|validate|introspect)/?$");
    private static final Pattern QUERY_STRING = Pattern.compile("\\?.*", Pattern.DOTALL);
    private static final Pattern AUTHORITY = Pattern.compile("^\\w+://[^/]*");

    private final String method;
    private final String target;
    private final StringBuilder headers = new StringBuilder();
    private final ByteQueue body = new ByteQueue();
    private String encoding = "identity";
    private boolean isGraphQl;

    HttpCall(String method, String target) {
        this.method = method;
        this.target = target;
    }

    /** Takes a header line in lower case. */
    void addHeader(String line) {
        headers.append(line).append('\n');
        isGraphQl |= line.matches("content-type:\\s*+application/graphql\\s*+(;.*)?");
        if (line.startsWith("content-encoding:")) {
            encoding = line.substring(line.indexOf(':') + 1).strip();
        }
    }

    void addBody(ByteBuffer part) {
        if (body.size() <= Decompression.LARGEST) {
            byte[] bytes = new byte[part.remaining()];
            part.get(bytes);
            body.add(bytes);
        }
    }

    /** Returns what the request has changed if its response has this status. */
    List<SideEffect> effects(int status) {
        // After 302 and 303, the client fetches a result. Any other redirect asks it to repeat the request elsewhere.
        if (SAFE.contains(method) || (status >= 300 && status != 302 && status != 303)) {
            return List.of();
        }
        String address = QUERY_STRING.matcher(target).replaceFirst("");
        String path = pathOf(target);
        Optional<ByteBuffer> content = content();
        String text = content.map(bytes -> ISO_8859_1.decode(bytes.duplicate()).toString()).orElse("");
        var operation = !method.equals("POST") ? GraphQl.Operation.NONE
                : isGraphQl ? GraphQl.ofDocument(text, "") : GraphQl.ofJson(text);
        var effect = SideEffect.of(SideEffect.Type.REQUEST, method, SideEffect.withoutIds(path));
        if (operation == GraphQl.Operation.PERSISTED) {
            return List.of(SideEffect.unknown("a persisted GraphQL operation in " + effect.kind()));
        } else if (operation == GraphQl.Operation.QUERY
                || (operation == GraphQl.Operation.NONE && method.equals("POST") && QUERY.matcher(path).find())) {
            return List.of();
        }
        String parameters = target.substring(address.length()) + "\n";
        effect = effect.withValues(parameters + content.map(WireText::of).orElse(""))
                .withKey(keyIn(parameters + text + "\n" + headers))
                .withIf(IDEMPOTENT.contains(method), Trait.REPEATABLE).withIf(content.isEmpty(), Trait.UNREADABLE);
        return content.isPresent() ? List.of(effect)
                : List.of(effect, SideEffect.unknown("the body of " + effect.kind()));
    }

    /** Returns a request target without its host and its query. */
    static String pathOf(String target) {
        return AUTHORITY.matcher(QUERY_STRING.matcher(target).replaceFirst("")).replaceFirst("");
    }

    /** Returns the decoded body; empty if it is too large, or its encoding is unknown. */
    private Optional<ByteBuffer> content() {
        return switch (body.size() == 0 ? "identity" : encoding) {
            case "gzip", "x-gzip" -> Decompression.gzip(body.view());
            case "deflate" -> Decompression.zlib(body.view());
            case "identity", "utf-8" -> Optional.of(body.view()).filter(_ -> body.size() <= Decompression.LARGEST);
            default -> Optional.empty();
        };
    }

    /** A client may add a new request ID to each attempt, so only the most specific key counts. */
    private static String keyIn(String message) {
        return KEY.matcher(message).results().filter(found -> !NO_KEY.matcher(found.group(1)).matches())
                .min(Comparator.comparing(found -> !found.group().matches("(?is)idempoten.*")))
                .map(found -> found.group(1)).orElse("");
    }
}
