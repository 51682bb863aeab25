package dev.detsim.net.protocol;

import dev.detsim.core.secret.Secrets;
import dev.detsim.net.protocol.HttpReader.Body;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reports the request lines and status lines of HTTP/1.1 and HTTP/1.0 (RFC 9112). It never reports headers. */
final class HttpDecoder implements Protocol.Decoder {
    /** Maximum number of characters that a summary shows of a request target or a reason phrase. */
    private static final int MAX_SHOWN = 80;
    private static final Pattern REQUEST_LINE =
            Pattern.compile("([A-Z][A-Z_-]{0,19}) ([!-~\\x80-\\xff]+) (HTTP/1\\.[01])");
    private static final Pattern STATUS_LINE =
            Pattern.compile("(HTTP/1\\.[01]) ([1-9]\\d\\d)(?: ([\\t -~\\x80-\\xff]*))?");
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    private final HttpReader requests = new HttpReader(this::request);
    private final HttpReader responses = new HttpReader(this::response);
    /** Requests without a final response, oldest first. */
    private final Queue<Request> unanswered = new ArrayDeque<>();
    private final @Nullable Listener listener;

    private record Request(String method, String target, IntConsumer onStatus) {
    }

    /** Takes the parts of the messages that a summary leaves out. */
    interface Listener {
        /** Takes a request line, and returns the consumer of the final status of its response. */
        IntConsumer request(String method, String target);

        /** Takes a header line of the latest request, in lower case. */
        void header(String line);

        /** Takes a part of its body. */
        void body(ByteBuffer part);
    }

    HttpDecoder() {
        listener = null;
    }

    HttpDecoder(Listener listener) {
        this.listener = listener;
        requests.onContent(listener::header, listener::body);
    }

    @Override
    public boolean decode(Side sender, ByteBuffer bytes, Consumer<String> summaries) {
        return (sender == Side.CLIENT ? requests : responses).read(bytes, summaries);
    }

    /** Sets the consumer of the first bytes of each text body that one side sends. */
    void onBody(Side sender, Consumer<String> bodies) {
        (sender == Side.CLIENT ? requests : responses).onBody(bodies);
    }

    /** Sets the consumer of the bodies that one side sends, and the action after the last byte of each of its messages. */
    void onMessages(Side sender, Consumer<ByteBuffer> bodies, Runnable atEnd) {
        (sender == Side.CLIENT ? requests : responses).onMessages(bodies, atEnd);
    }

    /** Returns whether the current response ends with the connection. */
    boolean isInEndlessResponse() {
        return responses.isInEndlessBody();
    }

    private Body request(String line, Consumer<String> summaries) {
        Matcher parts = REQUEST_LINE.matcher(line);
        if (!parts.matches()) {
            return Body.NOT_HTTP;
        }
        var request = new Request(parts.group(1), shown(parts.group(2)),
                listener == null ? _ -> {} : listener.request(parts.group(1), parts.group(2)));
        unanswered.add(request);
        summaries.accept(request.method + " " + request.target + " " + parts.group(3));
        return Body.IF_DECLARED;
    }

    /** Follows RFC 9112, 6.3. A server may also respond without a request, for example with 408 before it closes. */
    private Body response(String line, Consumer<String> summaries) {
        Matcher parts = STATUS_LINE.matcher(line);
        if (!parts.matches()) {
            return Body.NOT_HTTP;
        }
        int status = Integer.parseInt(parts.group(2));
        Request request = status < 200 ? unanswered.peek() : unanswered.poll();
        if (request != null && status >= 200) {
            request.onStatus.accept(status);
        }
        String reason = parts.group(3) == null ? "" : shown(parts.group(3));
        summaries.accept((parts.group(1) + " " + status + " " + reason).strip()
                + (request == null ? "" : " (" + request.method + " " + request.target + ")"));
        String method = request == null ? "" : request.method;
        if (status == 101 || (method.equals("CONNECT") && status / 100 == 2)) {
            return Body.NOT_HTTP;
        }
        return status < 200 || status == 204 || status == 304 || method.equals("HEAD") ? Body.NONE : Body.UNTIL_CLOSE;
    }

    private static String shown(String whole) {
        String text = Secrets.mask(whole);
        String cut = text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
        return UNPRINTABLE.matcher(cut).replaceAll("?");
    }
}
