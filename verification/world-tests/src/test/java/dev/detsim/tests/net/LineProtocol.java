package dev.detsim.tests.net;

import dev.detsim.net.protocol.Protocol;

/** Lines that begin with {@code ~}, which no other test sends. The line {@code ~throw} makes the decoder throw. */
public final class LineProtocol implements Protocol {
    /** For the service loader. */
    public LineProtocol() {
    }

    @Override
    public Decoder newDecoder() {
        var fromClient = new StringBuilder();
        var fromServer = new StringBuilder();
        return (sender, bytes, summaries) -> {
            var line = sender == Side.CLIENT ? fromClient : fromServer;
            while (bytes.hasRemaining()) {
                char next = (char) bytes.get();
                if (line.isEmpty() && next != '~') {
                    return false;
                } else if (next != '\n') {
                    line.append(next);
                } else if (line.toString().equals("~throw")) {
                    throw new IllegalStateException("as requested");
                } else {
                    summaries.accept(line.substring(1));
                    line.setLength(0);
                }
            }
            return true;
        };
    }
}
