package dev.detsim.net.protocol;

import dev.detsim.net.protocol.Protocol.Decoder;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The messages on one TCP connection. They are decoded when they are written, and looked up by their position in the stream. */
public final class Conversation {
    /** Every decoder that may still recognize the connection. */
    private final List<Decoder> decoders = new ArrayList<>();
    private final Direction fromClient = new Direction(Side.CLIENT);
    private final Direction fromServer = new Direction(Side.SERVER);
    /** Whether writes are shown as plain text, which ends with the preface of HTTP/2, or once a decoder reports a message. */
    private boolean showsText;

    /** A message, with the position in its direction at which it counts as delivered. */
    public record Located(long position, String summary) {
    }

    Conversation(List<Protocol> protocols, boolean showsText) {
        this.showsText = showsText;
        protocols.forEach(protocol -> decoders.add(protocol.newDecoder()));
    }

    /** Returns a conversation that tries the built-in and the installed protocols. */
    public static Conversation open(Protocols protocols) {
        return Protocols.outside(() -> new Conversation(Stream
                .concat(Stream.<Protocol>of(HttpDecoder::new, GrpcDecoder::new), protocols.installed().stream())
                .toList(),
                true));
    }

    /** Returns the direction in which {@code sender} writes. */
    public Direction from(Side sender) {
        return sender == Side.CLIENT ? fromClient : fromServer;
    }

    /** One direction of the connection. A position counts the bytes since the connection was opened. */
    public final class Direction {
        private final Side sender;
        /** Summaries that have not been delivered yet, by the position of their last byte. */
        private final NavigableMap<Long, List<String>> pending = new TreeMap<>();
        /** The first bytes of HTTP bodies that have not been delivered yet, by position. */
        private final NavigableMap<Long, String> bodies = new TreeMap<>();
        private final PlainText text = new PlainText();
        private long written;

        private Direction(Side sender) {
            this.sender = sender;
        }

        /** Decodes the next bytes that the sender wrote. */
        public void write(byte[] bytes, int offset, int length) {
            if (length == 0 || (decoders.isEmpty() && !showsText)) {
                return;
            }
            DetsimMode.enterOutside();
            try {
                for (Decoder decoder : List.copyOf(decoders)) {
                    if (decoders.contains(decoder)
                            && !decode(decoder, ByteBuffer.wrap(bytes).slice(offset, length).asReadOnlyBuffer())) {
                        decoders.remove(decoder);
                    }
                }
                showsText &= written > 0 || !FrameReader.opens(sender, bytes, offset, length);
                if (showsText) {
                    text.summary(bytes, offset, length)
                            .ifPresent(summary -> pending.putIfAbsent(written, List.of(summary)));
                }
                written += length;
            } finally {
                DetsimMode.exitOutside();
            }
        }

        /** A decoder's exception must not reach the program, or a recorded run would diverge from the run that it replays. */
        private boolean decode(Decoder decoder, ByteBuffer bytes) {
            try {
                if (decoder instanceof HttpDecoder http) {
                    http.onBody(sender, body -> bodies.put(written + bytes.position(), "body " + body));
                }
                return decoder.decode(sender, bytes, summary -> {
                    showsText = false;
                    decoders.retainAll(List.of(decoder));
                    add(bytes, summary);
                });
            } catch (RuntimeException e) {
                add(bytes, "bytes on which the decoder [" + decoder.getClass().getName() + "] threw " + e);
                return false;
            }
        }

        private void add(ByteBuffer bytes, String summary) {
            pending.computeIfAbsent(written + Math.max(0, bytes.position() - 1), _ -> new ArrayList<>()).add(summary);
        }

        /** Returns the summaries of the undelivered messages from position {@code begin} to before {@code end}. */
        public List<String> between(long begin, long end) {
            return located(begin, end).stream().map(Located::summary).toList();
        }

        /** Returns the same messages with their positions. */
        public List<Located> located(long begin, long end) {
            return pending.subMap(begin, end).entrySet().stream()
                    .flatMap(at -> at.getValue().stream().map(summary -> new Located(at.getKey(), summary))).toList();
        }

        /** Returns the same summaries, followed by the first bytes of the bodies that begin there. */
        public List<String> withBodies(long begin, long end) {
            return Stream.concat(between(begin, end).stream(), bodies.subMap(begin, end).values().stream()).toList();
        }

        /** Returns and forgets the messages before position {@code end}. */
        public List<Located> deliver(long end) {
            List<Located> delivered = located(0, end);
            pending.headMap(end).clear();
            bodies.headMap(end).clear();
            return delivered;
        }
    }
}
