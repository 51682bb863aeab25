package dev.detsim.net.jdk;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.Omission;
import dev.detsim.net.call.CallProxy;
import dev.detsim.net.model.tcp.Endpoint;
import dev.detsim.net.protocol.GrpcCalls;
import dev.detsim.net.protocol.HttpRequest;
import dev.detsim.net.protocol.Protocol.Side;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows the calls on one end of a TCP connection. A request or reply begins with the first write after a read. */
final class CallTracker {
    private final OpenSockets sockets;
    private final Calls calls;
    private final Owner process;
    private final Endpoint end;
    private final boolean isServer;
    /** The host at the other end; null if no node has that address. */
    private final @Nullable Host peer;
    private final boolean isWithinTest;
    /** The code that has opened the connection, until its first request. The thread that writes may have worked for other code since. */
    private Optional<Caller> opener = Optional.empty();
    private boolean hasTurn = true;
    /** Whether the current request or reply is HTTP/1.1, so that its writes belong to one message. */
    private boolean isHttp;
    /** Whether the server has asked for the body of the current request. */
    private boolean isContinued;
    private boolean hasOtherProtocol;
    /** Whether replies may be outstanding when a request begins. An error reply would then answer the wrong request. */
    private boolean isPipelined;

    CallTracker(OpenSockets sockets, Owner process, Endpoint end, boolean isServer) {
        this.sockets = sockets;
        this.process = process;
        this.end = end;
        this.isServer = isServer;
        calls = sockets.context.calls();
        InetAddress remote = end.remote().getAddress();
        peer = remote.isLoopbackAddress() ? process.host() : sockets.hostAt(remote);
        isWithinTest = process.host().number() == 0 && process.host().equals(peer);
        if (!isServer && peer != null) {
            calls.connects(process.host(), peer);
            calls.sends(end, peer);
            opener = isWithinTest ? calls.caller() : Optional.empty();
        }
    }

    /** Notes that bytes were read. */
    void read(byte[] bytes, int offset, int length) {
        isContinued |= !isServer && HttpRequest.isContinue(bytes, offset, length);
        hasTurn = true;
        if (isServer && isWithinTest) {
            calls.serves();
        }
    }

    /** Passes the operations before a write, at which faults are injected. Returns the error for the HTTP/1.1 request that it begins, if any. */
    Optional<ErrorReply> beforeWrite(byte[] bytes, int offset, int length) {
        boolean isRequestLine = !isServer && HttpRequest.begins(bytes, offset, length);
        boolean isMessage = length > 0 && !(isServer && HttpRequest.isContinue(bytes, offset, length));
        boolean isStart = isMessage && (hasTurn || !isHttp) && (!isContinued || isRequestLine);
        isContinued = false;
        isPipelined |= isRequestLine && (!hasTurn || end.available() > 0);
        hasTurn &= length == 0 || (isServer && !isStart);
        if (isStart) {
            isHttp = isServer ? HttpRequest.isResponse(bytes, offset, length) : isRequestLine && !isPipelined;
        }
        boolean isHttpRequest = isStart && isHttp && !isServer;
        CallProxy grpc = end.grpcProxy(bytes, offset, length);
        GrpcCalls.Write rpc = grpc == null ? null
                : grpc.peek(isServer ? Side.SERVER : Side.CLIENT, bytes, offset, length).orElse(null);
        boolean beginsRpc = rpc != null && rpc.beginsCall();
        boolean continuesReply = isServer && isMessage && end.isEstablished();
        String caller = (isStart || continuesReply) && isWithinTest ? applicationCaller() : null;
        Host receiver = peer != null ? peer : sockets.hostAt(end.remote().getAddress());
        if (caller == null) {
            sockets.sending(process.host(), receiver, end, isServer,
                    isHttpRequest || beginsRpc ? CallPart.HTTP_REQUEST : CallPart.OTHER,
                    rpc == null ? "" : describe(rpc));
        } else {
            CallPart part =
                    isServer ? CallPart.STUB_REPLY
                            : isHttp || beginsRpc ? CallPart.STUB_HTTP_REQUEST : CallPart.STUB_REQUEST;
            sockets.sending(process.host(), receiver, end, isServer, part, part.location(caller, isStart));
        }
        noteWrite();
        if (isStart && !isHttp && grpc == null && !isServer && !hasOtherProtocol && peer != null
                && (!isWithinTest || caller != null)) {
            hasOtherProtocol = true;
            calls.usesOtherProtocol(process.host(), peer);
        }
        return isHttpRequest && peer != null && end.isEstablished()
                ? calls.takeError(process.host(), peer, end.canBeRejected())
                : Optional.empty();
    }

    /** An event loop writes all gRPC calls with the same stack, so only their methods tell them apart. */
    private String describe(GrpcCalls.Write rpc) {
        return (rpc.beginsCall() ? "a call of " : isServer ? "a reply of " : "a request of ") + rpc.method();
    }

    private void noteWrite() {
        if (peer != null) {
            calls.sends(end, peer);
        }
        if (!end.isEstablished()) {
            reportsEnd();
        }
    }

    /** Notes that the current call returns the end of the connection, or its error. */
    void reportsEnd() {
        calls.reportsEnd(end);
    }

    /**
     * Returns the array to write. While stubs get faults, they stay with HTTP/1.1, as behind a gateway. With HTTP/2, all calls would share
     * one connection, so that no fault could be limited to one of them, and their side effects could not be decoded.
     */
    byte[] filtered(byte[] bytes, int offset, int length) {
        if (!isWithinTest || isServer
                || !(sockets.context.plan().settings().targetsStubs() || calls.effectSink().isPresent())
                || !HttpRequest.begins(bytes, offset, length)) {
            return bytes;
        }
        Optional<byte[]> changed = HttpRequest.withoutUpgrade(bytes, offset, length);
        changed.ifPresent(_ -> sockets.context.count(Omission.UPGRADE.counter(process.host().name()), 1));
        return changed.orElse(bytes);
    }

    /** Returns where the application has made the current call; null if the test has made it, or no search is listing calls. */
    private @Nullable String applicationCaller() {
        if (isServer) {
            return sockets.stubCallers.get(List.of(end.remote().getPort(), end.local().getPort()));
        }
        Optional<Caller> writer = calls.caller();
        Optional<Caller> caller = writer.filter(Caller::isOnStack).or(() -> opener).or(() -> writer);
        opener = Optional.empty();
        caller.filter(own -> !own.isApplication()).ifPresent(calls::skips);
        return sockets.stubCallers.compute(List.of(end.local().getPort(), end.remote().getPort()),
                (_, _) -> caller.filter(Caller::isApplication).map(Caller::location).orElse(null));
    }
}
