package dev.detsim.net.protocol;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the gRPC calls on one connection, by gRPC's specification for HTTP/2. It throws a runtime exception if the connection has another protocol,
 * or its first request is not of gRPC. Use it in real mode.
 */
public final class GrpcCalls {
    /** The names of the status codes, in the order of their numbers. */
    public static final List<String> CODES = List.of("OK", "CANCELLED", "UNKNOWN", "INVALID_ARGUMENT",
            "DEADLINE_EXCEEDED", "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED", "RESOURCE_EXHAUSTED",
            "FAILED_PRECONDITION", "ABORTED", "OUT_OF_RANGE", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS",
            "UNAUTHENTICATED");
    private static final Pattern TIMEOUT = Pattern.compile("(\\d{1,8})([numSMH])");
    /** The bytes before a message: whether it is compressed, and its length. */
    private static final int MESSAGE_PREFIX = 5;

    private final Route route;
    private final FrameReader fromClient = new FrameReader(Side.CLIENT);
    private final FrameReader fromServer = new FrameReader(Side.SERVER);
    /** The calls that have not ended, by their stream. Looked up, never iterated. */
    private final Map<Integer, OpenCall> open = new HashMap<>();
    private int lastStream;

    /**
     * A frame, and what it means.
     *
     * @param call null if the frame belongs to no call, or to one that has ended
     */
    public record Step(Frame frame, @Nullable CallState call, List<Mark> marks) {
        /** Returns whether the frame has the headers with which the client begins a call. */
        public boolean beginsCall() {
            return !marks.isEmpty() && marks.getFirst().type() == Mark.Type.BEGIN && !marks.getFirst().isReply();
        }
    }

    /** What a write completes: the headers that begin a call, or else a frame with data or headers of a call. */
    public record Write(String method, boolean beginsCall) {
    }

    private static final class OpenCall {
        final CallState call;
        final ByteQueue requests = new ByteQueue();
        final ByteQueue replies = new ByteQueue();
        boolean hasReply;

        OpenCall(CallState call) {
            this.call = call;
        }
    }

    /** Creates the decoder for a new connection. */
    public GrpcCalls(Route route) {
        this.route = route;
    }

    /** Returns the reader of one side's frames. */
    public FrameReader reader(Side sender) {
        return sender == Side.CLIENT ? fromClient : fromServer;
    }

    /** Consumes bytes up to the end of the next frame. Returns null if the bytes end before it does. */
    public @Nullable Step read(Side sender, ByteBuffer bytes) {
        Frame frame = reader(sender).read(bytes);
        if (frame == null) {
            return null;
        } else if (isNew(sender, frame)) {
            return begin(frame);
        }
        OpenCall known = open.get(frame.stream());
        return known == null ? new Step(frame, null, List.of())
                : new Step(frame, known.call, follow(known, frame, sender == Side.SERVER));
    }

    /** Returns what a write would complete, without changing the decoder. A new call takes precedence. */
    public Optional<Write> peek(Side sender, ByteBuffer bytes) {
        var reader = new FrameReader(reader(sender));
        Write first = null;
        for (Frame frame = reader.read(bytes); frame != null; frame = reader.read(bytes)) {
            OpenCall known =
                    frame.type() == Frame.DATA || frame.type() == Frame.HEADERS ? open.get(frame.stream()) : null;
            if (isNew(sender, frame) && isGrpc(frame)) {
                return Optional.of(new Write(methodOf(frame), true));
            } else if (known != null && first == null) {
                first = new Write(known.call.method(), false);
            }
        }
        return Optional.ofNullable(first);
    }

    private boolean isNew(Side sender, Frame frame) {
        return sender == Side.CLIENT && frame.type() == Frame.HEADERS && frame.stream() > lastStream;
    }

    private static boolean isGrpc(Frame request) {
        return request.header("content-type").filter(type -> type.matches("application/grpc([+;].*)?")).isPresent();
    }

    private static String methodOf(Frame request) {
        return request.header(":path").orElse("").replaceFirst("^/", "").replaceAll("[^ -~]", "?");
    }

    private Step begin(Frame request) {
        if (lastStream == 0 && !isGrpc(request)) {
            throw new IllegalArgumentException("the first request of an HTTP/2 connection is not of gRPC");
        }
        lastStream = request.stream();
        if (!isGrpc(request)) {
            return new Step(request, null, List.of());
        }
        var call = new CallState(route, methodOf(request),
                request.header("grpc-timeout").map(TIMEOUT::matcher).filter(Matcher::matches).map(GrpcCalls::timeout));
        open.put(request.stream(), new OpenCall(call));
        return new Step(request, call, List.of(new Mark(Mark.Type.BEGIN, 0, call, false, null)));
    }

    private static Duration timeout(Matcher parts) {
        TimeUnit unit = switch (parts.group(2)) {
            case "n" -> TimeUnit.NANOSECONDS;
            case "u" -> TimeUnit.MICROSECONDS;
            case "m" -> TimeUnit.MILLISECONDS;
            case "S" -> TimeUnit.SECONDS;
            case "M" -> TimeUnit.MINUTES;
            default -> TimeUnit.HOURS;
        };
        return Duration.ofNanos(unit.toNanos(Long.parseLong(parts.group(1))));
    }

    private List<Mark> follow(OpenCall known, Frame frame, boolean isReply) {
        if (frame.type() == Frame.DATA) {
            return messages(known, frame.payload(), isReply);
        } else if (frame.type() == Frame.RST_STREAM) {
            open.remove(frame.stream());
            known.call.end("CANCELLED");
        } else if (frame.type() == Frame.HEADERS && isReply && !frame.endsStream()) {
            return List.of(new Mark(Mark.Type.BEGIN, 0, known.call, true, null));
        } else if (frame.type() == Frame.HEADERS && isReply) {
            open.remove(frame.stream());
            known.call.end(frame.header("grpc-status").filter(code -> code.matches("\\d|1[0-6]"))
                    .map(code -> CODES.get(Integer.parseInt(code))).orElse("UNKNOWN"));
            return known.hasReply ? List.of() : List.of(new Mark(Mark.Type.END, 0, known.call, true, null));
        }
        return List.of();
    }

    /** A frame can have several messages, or only a part of one. */
    private static List<Mark> messages(OpenCall known, ByteBuffer data, boolean isReply) {
        ByteQueue queue = isReply ? known.replies : known.requests;
        queue.add(bytesOf(data));
        var marks = new ArrayList<Mark>();
        while (queue.size() >= MESSAGE_PREFIX
                && queue.size() - MESSAGE_PREFIX >= Integer.toUnsignedLong(queue.view().getInt(1))) {
            ByteBuffer prefix = queue.take(MESSAGE_PREFIX);
            ByteBuffer sent = queue.take(prefix.getInt(1));
            ByteBuffer message = prefix.get(0) == 0 ? sent : Decompression.gzip(sent.duplicate()).orElse(sent);
            marks.add(new Mark(Mark.Type.END, data.limit() - queue.size(), known.call, isReply, bytesOf(message)));
            known.hasReply |= isReply;
        }
        return marks;
    }

    /** Returns a copy of the remaining bytes, without consuming them. */
    public static byte[] bytesOf(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
