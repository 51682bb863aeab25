package dev.detsim.net.call;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.process.RealMode;
import dev.detsim.net.protocol.Frame;
import dev.detsim.net.protocol.FrameReader;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * One direction of an HTTP/2 connection behind a {@link GrpcProxy}. It passes the sender's bytes on unchanged until it is told to edit. From
 * the next boundary between frames on, it then sends only the frames that it is given, whose headers depend on no others.
 */
final class FrameOutlet {
    private final DriverContext context;
    private final Outlet outlet;
    private final FrameReader reader;
    /** The bytes of the incomplete frame that have been kept back. */
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    /** Frames of the proxy that wait until editing has begun. */
    private final List<Frame> early = new ArrayList<>();
    private boolean isWanted;
    private boolean isEditing;
    private boolean isAtBoundary;
    private boolean hasGivenUp;

    FrameOutlet(DriverContext context, Outlet outlet, FrameReader reader) {
        this.context = context;
        this.outlet = outlet;
        this.reader = reader;
    }

    /** Begins to edit as soon as possible. The sender's settings must remain its first frame. */
    void edit() {
        isWanted = !hasGivenUp;
        if (isWanted && !isEditing && isAtBoundary && reader.hasSettings()) {
            isEditing = true;
            early.forEach(this::send);
            early.clear();
        }
    }

    /** Returns whether the proxy decides about the next frame that is completed. */
    boolean isEditing() {
        return isEditing;
    }

    /** Returns whether editing has begun, or will at the next boundary. */
    boolean isWanted() {
        return isWanted;
    }

    /** Takes bytes of the sender. They are sent unless it is editing. */
    void take(byte[] bytes, int offset, int length, boolean endsFrame) {
        isAtBoundary = endsFrame;
        if (!isEditing) {
            outlet.send(context.now(), bytes, offset, length);
        } else if (endsFrame) {
            kept.reset();
        } else {
            kept.write(bytes, offset, length);
        }
        if (isWanted) {
            edit();
        }
    }

    void send(Frame frame) {
        edit();
        if (isEditing) {
            byte[] bytes = RealMode.get(frame::encode);
            outlet.send(context.now(), bytes, 0, bytes.length);
        } else if (isWanted) {
            early.add(frame);
        }
    }

    /** Sends the incomplete frame, and from now on all bytes, unchanged. */
    void giveUp() {
        if (kept.size() > 0) {
            outlet.send(context.now(), kept.toByteArray(), 0, kept.size());
            kept.reset();
        }
        hasGivenUp = true;
        isWanted = false;
        isEditing = false;
    }

    void finish() {
        outlet.finish(context.now());
    }
}
