package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.effect.ByteQueue;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.function.Consumer;

/** Reads the primitive types of one message, by the guide to Kafka's protocol. Reading past its end throws a runtime exception. */
final class KafkaMessage {
    private static final int UUID_BYTES = 16;

    final ByteBuffer in;
    /** Whether its version has compact lengths and tagged fields. */
    boolean isFlexible;

    KafkaMessage(ByteBuffer in) {
        this.in = in;
    }

    /** Splits one direction of a connection into messages. */
    static final class Frames {
        private final ByteQueue unread = new ByteQueue();

        /** Adds bytes, and passes on each message that they complete. */
        void add(byte[] bytes, Consumer<KafkaMessage> messages) {
            unread.add(bytes);
            while (unread.size() >= Integer.BYTES && unread.size() - Integer.BYTES >= unread.view().getInt()) {
                messages.accept(new KafkaMessage(unread.take(unread.take(Integer.BYTES).getInt())));
            }
        }
    }

    /** Consumes some bytes, and returns them as a message. */
    KafkaMessage take(int length) {
        var part = new KafkaMessage(in.slice(in.position(), length));
        skip(length);
        return part;
    }

    KafkaMessage skip(int bytes) {
        in.position(in.position() + bytes);
        return this;
    }

    long unsignedVarint() {
        long value = 0;
        for (int shift = 0;; shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    /** Reads a byte string of a record, whose length has zigzag encoding. Null counts as empty. */
    KafkaMessage field() {
        long length = unsignedVarint();
        return take((length & 1) == 1 ? 0 : (int) (length >>> 1));
    }

    /** Reads the length of an array or of a byte string. Null counts as empty. */
    int length() {
        return Math.max(0, isFlexible ? (int) unsignedVarint() - 1 : in.getInt());
    }

    String string() {
        return take(isFlexible ? length() : Math.max(0, in.getShort())).text();
    }

    String text() {
        return UTF_8.decode(in).toString();
    }

    String uuid() {
        byte[] id = new byte[UUID_BYTES];
        in.get(id);
        return HexFormat.of().formatHex(id);
    }

    /** Reads an array of structures, each with its tagged fields. */
    void forEach(Runnable element) {
        for (int left = length(); left > 0; left--) {
            element.run();
            skipTags();
        }
    }

    void skipTags() {
        for (long left = isFlexible ? unsignedVarint() : 0; left > 0; left--) {
            var _ = unsignedVarint();
            skip((int) unsignedVarint());
        }
    }
}
