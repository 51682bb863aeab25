package dev.detsim.net.call;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.process.RealMode;
import dev.detsim.net.protocol.CallState;
import dev.detsim.net.protocol.Frame;
import dev.detsim.net.protocol.GrpcCalls;
import dev.detsim.net.protocol.GrpcCalls.Step;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the gRPC calls of one connection, and learns their deadlines. Without a script or error replies, it passes each write on unchanged.
 * Otherwise it edits the connection frame by frame, as a proxy for HTTP/2 does, so that a fault on one call leaves the others alone.
 */
final class GrpcProxy implements CallProxy {
    private final CallScript script;
    private final DriverContext context;
    private final Connection connection;
    private final GrpcCalls calls;
    private final FrameOutlet fromClient;
    private final FrameOutlet fromServer;
    /** The calls that are open, have waiting frames or were failed here, by their stream. */
    private final Map<Integer, GrpcStream> streams = new LinkedHashMap<>();
    private boolean isGrpc = true;

    /** A frame that ends at an offset of a write. */
    private record Located(Step step, int end) {
    }

    GrpcProxy(CallScript script, Connection connection) {
        this.script = script;
        this.connection = connection;
        context = script.context;
        calls = RealMode.get(() -> new GrpcCalls(connection.route()));
        fromClient = new FrameOutlet(context, connection.fromClient(), calls.reader(Side.CLIENT));
        fromServer = new FrameOutlet(context, connection.fromServer(), calls.reader(Side.SERVER));
    }

    private FrameOutlet from(Side sender) {
        return sender == Side.CLIENT ? fromClient : fromServer;
    }

    @Override
    public boolean isGrpc() {
        return isGrpc;
    }

    @Override
    public Optional<GrpcCalls.Write> peek(Side sender, byte[] bytes, int offset, int length) {
        return !isGrpc ? Optional.empty() : RealMode.get(() -> {
            try {
                return calls.peek(sender, ByteBuffer.wrap(bytes, offset, length));
            } catch (RuntimeException otherProtocol) {
                return Optional.empty();
            }
        });
    }

    @Override
    public void write(Side sender, byte[] bytes, int offset, int length) {
        FrameOutlet out = from(sender);
        if (isGrpc && (script.isOn() || context.calls().mayRejectRequests())) {
            out.edit();
        }
        boolean isOneWrite = !out.isWanted();
        int at = offset;
        for (Located located : RealMode.get(() -> decode(sender, ByteBuffer.wrap(bytes, offset, length)))) {
            boolean isEditable = out.isEditing();
            if (!isOneWrite) {
                out.take(bytes, at, located.end - at, true);
            }
            at = located.end;
            handle(sender, located.step, isEditable);
        }
        if (!isGrpc) {
            giveUp();
        }
        if (isOneWrite) {
            out.take(bytes, offset, length, at == offset + length);
        } else if (at < offset + length) {
            out.take(bytes, at, offset + length - at, false);
        }
    }

    private List<Located> decode(Side sender, ByteBuffer bytes) {
        var frames = new ArrayList<Located>();
        try {
            while (isGrpc && bytes.hasRemaining()) {
                Step step = calls.read(sender, bytes);
                if (step != null) {
                    frames.add(new Located(step, bytes.position()));
                }
            }
        } catch (RuntimeException otherProtocol) {
            isGrpc = false;
        }
        return frames;
    }

    private void giveUp() {
        if (script.isOn()) {
            script.hint("Some HTTP/2 connections do not carry gRPC, so no hold sees their calls.");
        }
        fromClient.giveUp();
        fromServer.giveUp();
    }

    /** A frame that is not editable has been sent already. */
    private void handle(Side sender, Step step, boolean isEditable) {
        Frame frame = step.frame();
        CallState call = step.call();
        if (call != null) {
            context.calls().writesGrpc(step.beginsCall() ? call.deadline() : Optional.empty());
        }
        if (call != null && step.beginsCall()) {
            begin(frame.stream(), call, isEditable);
        }
        if (isEditable && frame.type() == Frame.DATA && frame.padding() > 0) {
            FrameOutlet back = sender == Side.CLIENT ? fromServer : fromClient;
            back.send(Frame.credit(0, frame.padding()));
            back.send(Frame.credit(frame.stream(), frame.padding()));
        }
        GrpcStream stream = streams.get(frame.stream());
        if (stream != null && isEditable) {
            stream.pass(sender, step);
        } else if (stream != null) {
            stream.noteSent(sender, frame);
        } else if (isEditable) {
            from(sender).send(frame);
        }
        if (stream != null && stream.isDone()) {
            streams.remove(frame.stream());
        }
    }

    /** A call whose headers have been sent cannot be rejected, but can still lose its reply. */
    private void begin(int id, CallState call, boolean isEditable) {
        var stream = new GrpcStream(script, id, call, fromClient, fromServer);
        streams.put(id, stream);
        context.calls().takeError(connection.client(), connection.server(), isEditable).ifPresent(stream::inject);
    }

    /** The end of the connection waits for every held frame, as it would on the network. */
    @Override
    public void finish(Side sender) {
        List<Lane> lanes = streams.values().stream().map(stream -> stream.closing(sender))
                .filter(lane -> !lane.isEmpty()).toList();
        Runnable end = () -> {
            if (lanes.stream().allMatch(Lane::isEmpty)) {
                from(sender).giveUp();
                from(sender).finish();
            }
        };
        lanes.forEach(lane -> lane.endWith(end));
        end.run();
    }
}
