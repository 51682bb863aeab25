package dev.detsim.samples.raft.simulation;

import dev.detsim.net.protocol.Protocol;
import dev.detsim.samples.raft.message.MessageCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Tells detsim the sample's messages, so that reports show them and scripts can hold them. A frame begins with its length in four bytes. */
public final class RaftProtocol implements Protocol {
    /** Maximum number of characters of a summary. */
    private static final int MAX_SHOWN = 160;

    /** For the service loader. */
    public RaftProtocol() {
    }

    @Override
    public Decoder newDecoder() {
        var fromClient = new ByteArrayOutputStream();
        var fromServer = new ByteArrayOutputStream();
        return (sender, bytes, summaries) -> {
            var frame = sender == Side.CLIENT ? fromClient : fromServer;
            int missing = missing(frame);
            while (missing > 0 && bytes.remaining() > 0) {
                byte[] part = new byte[Math.min(missing, bytes.remaining())];
                bytes.get(part);
                frame.writeBytes(part);
                if (missing(frame) == 0) {
                    try {
                        summaries.accept(text(frame.toByteArray()));
                    } catch (IOException otherProtocol) {
                        return false;
                    }
                    frame.reset();
                }
                missing = missing(frame);
            }
            return missing > 0;
        };
    }

    private static int missing(ByteArrayOutputStream frame) {
        int length = frame.size() < Integer.BYTES ? 0 : ByteBuffer.wrap(frame.toByteArray()).getInt();
        return Integer.BYTES + length - frame.size();
    }

    private static String text(byte[] frame) throws IOException {
        var body = new ByteArrayInputStream(frame, Integer.BYTES, frame.length - Integer.BYTES);
        String text = MessageCodec.read(new DataInputStream(body)).toString();
        return text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
    }
}
