package dev.detsim.net.protocol;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Decompresses the values of requests. A result is empty if its input is malformed, or if it would be too large. */
final class Decompression {
    /** Maximum number of bytes of a value that is read. */
    static final int LARGEST = 16 << 20;
    /** The first bytes of snappy-java's stream format, which two version numbers follow. */
    private static final long SNAPPY_STREAM = 0x82534e4150505900L;
    private static final int LZ4_FRAME = 0x184d2204;

    private byte[] out = new byte[256];
    private int size;

    private interface Codec {
        InputStream open(InputStream compressed) throws IOException;
    }

    private Decompression() {
    }

    static Optional<ByteBuffer> gzip(ByteBuffer in) {
        return read(in, GZIPInputStream::new);
    }

    static Optional<ByteBuffer> zlib(ByteBuffer in) {
        return read(in, InflaterInputStream::new);
    }

    private static Optional<ByteBuffer> read(ByteBuffer in, Codec codec) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        try (var stream = codec.open(new ByteArrayInputStream(bytes))) {
            return Optional.of(ByteBuffer.wrap(stream.readNBytes(LARGEST + 1))).filter(all -> all.limit() <= LARGEST);
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    /** Reads one block of Snappy, or snappy-java's stream of blocks. */
    static Optional<ByteBuffer> snappy(ByteBuffer in) {
        return run(result -> {
            if (in.remaining() < 2 * Long.BYTES || in.getLong(in.position()) != SNAPPY_STREAM) {
                result.readSnappyBlock(take(in, in.remaining()));
                return;
            }
            for (var _ = take(in, 2 * Long.BYTES); in.hasRemaining();) {
                result.readSnappyBlock(take(in, in.getInt()));
            }
        });
    }

    /** Reads a frame of LZ4. */
    static Optional<ByteBuffer> lz4(ByteBuffer in) {
        return run(result -> {
            ByteBuffer frame = take(in, in.remaining());
            if (frame.getInt() != LZ4_FRAME) {
                throw new IllegalArgumentException("no frame of LZ4");
            }
            int flags = frame.get();
            var _ = take(frame, 2 + ((flags & 8) == 0 ? 0 : Long.BYTES)); // the block size, content size and checksum
            for (int length = frame.getInt(); length != 0; length = frame.getInt()) {
                if (length < 0) {
                    result.copyFrom(frame, length & Integer.MAX_VALUE);
                } else {
                    result.readLz4Block(take(frame, length));
                }
                var _ = take(frame, (flags & 16) == 0 ? 0 : Integer.BYTES); // the block's checksum
            }
        });
    }

    private static Optional<ByteBuffer> run(Consumer<Decompression> reader) {
        var result = new Decompression();
        try {
            reader.accept(result);
            return Optional.of(ByteBuffer.wrap(result.out, 0, result.size));
        } catch (RuntimeException malformed) {
            return Optional.empty();
        }
    }

    private static ByteBuffer take(ByteBuffer in, int length) {
        ByteBuffer part = in.slice(in.position(), length).order(ByteOrder.LITTLE_ENDIAN);
        in.position(in.position() + length);
        return part;
    }

    private static int unsigned(ByteBuffer in, int bytes) {
        int value = 0;
        for (int i = 0; i < bytes; i++) {
            value |= Byte.toUnsignedInt(in.get()) << (Byte.SIZE * i);
        }
        return value;
    }

    private void readSnappyBlock(ByteBuffer in) {
        var _ = new KafkaMessage(in).unsignedVarint(); // the length of the result
        while (in.hasRemaining()) {
            int tag = unsigned(in, 1);
            int length = tag >> 2;
            switch (tag & 3) {
                case 0 -> copyFrom(in, 1 + (length < 60 ? length : unsigned(in, length - 59)));
                case 1 -> repeat((tag >> 5 << Byte.SIZE) | unsigned(in, 1), 4 + (length & 7));
                case 2 -> repeat(unsigned(in, 2), 1 + length);
                default -> repeat(unsigned(in, 4), 1 + length);
            }
        }
    }

    private void readLz4Block(ByteBuffer in) {
        while (in.hasRemaining()) {
            int token = unsigned(in, 1);
            copyFrom(in, lz4Length(in, token >> 4));
            if (in.hasRemaining()) {
                repeat(unsigned(in, 2), 4 + lz4Length(in, token & 15));
            }
        }
    }

    private static int lz4Length(ByteBuffer in, int first) {
        int length = first;
        for (int more = first == 15 ? 255 : 0; more == 255; length = Math.addExact(length, more)) {
            more = unsigned(in, 1);
        }
        return length;
    }

    private void copyFrom(ByteBuffer in, int length) {
        reserve(length);
        in.get(out, size, length);
        size += length;
    }

    /** Copies earlier output. The copy may overlap its source. */
    private void repeat(int distance, int length) {
        reserve(length);
        for (int end = size + length; size < end; size++) {
            out[size] = out[size - distance];
        }
    }

    private void reserve(int length) {
        if (length < 0 || length > LARGEST - size) {
            throw new IllegalArgumentException("the result is too large");
        } else if (size + length > out.length) {
            out = Arrays.copyOf(out, 2 * size + length);
        }
    }
}
