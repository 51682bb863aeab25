package dev.detsim.net.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.Kind;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.tcp.Endpoint;

/** Makes the peer of a connection close it, send late or in parts, go silent, or stop reading, as a proxy between the two ends could. */
final class FaultyPeer implements Gateway {
    /** The nanoseconds between the two parts of a short read. */
    private static final long GAP = 1_000_000;

    private final DriverContext context;
    private final Endpoint end;
    private final CallError fault;
    private final Runnable onReadable;
    private boolean isHolding;
    private boolean hasSplit;
    /** The bytes that were written since the fault, and that the peer never gets. */
    private int dropped;

    FaultyPeer(DriverContext context, Endpoint end, CallError fault, Runnable onReadable) {
        this.context = context;
        this.end = end;
        this.fault = fault;
        this.onReadable = onReadable;
        context.event(Kind.FAULT, () -> "on the connection to port " + end.remote().getPort() + ", " + fault.message());
        isHolding = fault.isDelay();
        if (fault == CallError.LATE) {
            hold(context.calls().lateness());
        } else if (fault == CallError.CLOSED) {
            end.shutdownOutput(context.now());
        }
    }

    private void hold(long nanos) {
        isHolding = true;
        var _ = context.after(nanos, () -> {
            isHolding = false;
            onReadable.run();
        });
    }

    @Override
    public int read(byte[] to, int offset, int length) throws ErrnoException {
        if (fault == CallError.CLOSED || isHolding) {
            return isHolding ? 0 : -1;
        }
        int half = fault == CallError.SHORT && !hasSplit ? Math.min(length, end.available()) / 2 : 0;
        if (half > 0) {
            hasSplit = true;
            hold(GAP);
        }
        return end.read(context.now(), to, offset, half > 0 ? half : length);
    }

    /** A peer that has closed answers the next segment with a reset, so only the first write succeeds. */
    @Override
    public int write(byte[] from, int offset, int length) throws ErrnoException {
        if (fault != CallError.CLOSED && fault != CallError.STALLED) {
            return end.write(context.now(), from, offset, length);
        } else if (fault == CallError.CLOSED && dropped > 0) {
            throw new ErrnoException(Errno.EPIPE);
        }
        int taken = Math.clamp(end.roomWithoutReader() - dropped, 0, length);
        dropped += taken;
        return taken;
    }

    @Override
    public int available() {
        return fault == CallError.CLOSED || isHolding ? 0 : end.available();
    }

    @Override
    public int ready(int ofEndpoint, int interest) {
        return switch (fault) {
            case CLOSED -> interest & (Pollable.READ | Pollable.WRITE);
            case STALLED -> dropped < end.roomWithoutReader() ? interest & Pollable.WRITE : 0;
            default -> isHolding ? ofEndpoint & Pollable.WRITE : ofEndpoint;
        };
    }
}
