package dev.detsim.servers.events;

import dev.detsim.net.protocol.Protocol;
import dev.detsim.servers.common.Event;
import dev.detsim.servers.common.Overlaps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Names the command, statement or result that a packet carries, in place of its raw bytes. */
public final class PacketSummaries implements Protocol {
    /** For the service loader. */
    public PacketSummaries() {
    }

    @Override
    public Decoder newDecoder() {
        return new Summaries();
    }

    private static final class Summaries implements Decoder, Observer {
        private final List<String> messages = new ArrayList<>();
        private @Nullable SessionDecoder decoder;

        @Override
        public boolean decode(Side sender, ByteBuffer buffer, Consumer<String> summaries) {
            byte[] bytes = new byte[buffer.remaining()];
            buffer.get(bytes);
            if (decoder == null) {
                decoder = SessionDecoder.detect(bytes, sender == Side.CLIENT, this, () -> new Overlaps().begin(""));
            }
            boolean continues = decoder != null && decoder.feed(bytes, sender == Side.CLIENT).isEmpty();
            messages.forEach(summaries);
            messages.clear();
            return continues;
        }

        @Override
        public void event(Event event) {
            // Conversations reports the events, at the moment when the server handles a request.
        }

        @Override
        public void message(String summary) {
            if (!summary.isEmpty()) {
                messages.add(summary);
            }
        }
    }
}
