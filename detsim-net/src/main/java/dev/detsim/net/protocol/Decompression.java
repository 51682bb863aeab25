package dev.detsim.net.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;

/** Decompresses the values of requests. A result is empty if its input is malformed, or if it would be too large. */
final class Decompression {
    /** Maximum number of bytes of a value that is read. */
    static final int LARGEST = 16 << 20;
    /** The first bytes of snappy-java's stream format, which two version numbers follow. */
    private static final long SNAPPY_STREAM = 0x82534e4150505900L;
    private static final int SNAPPY_STREAM_HEADER = 16;
    /** Maximum distance in bytes at which Snappy's compressors repeat earlier output. */
    private static final int SNAPPY_WINDOW = 64 << 10;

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

    /** Reads a frame of LZ4. */
    static Optional<ByteBuffer> lz4(ByteBuffer in) {
        return read(in, FramedLZ4CompressorInputStream::new);
    }

    /** Reads one block of Snappy, or snappy-java's stream of blocks. */
    static Optional<ByteBuffer> snappy(ByteBuffer in) {
        boolean isStream = in.remaining() >= SNAPPY_STREAM_HEADER && in.getLong(in.position()) == SNAPPY_STREAM;
        return read(in, isStream ? Decompression::snappyStream : Decompression::snappyBlock);
    }

    private static InputStream snappyBlock(InputStream compressed) throws IOException {
        return new SnappyCompressorInputStream(compressed, SNAPPY_WINDOW);
    }

    private static InputStream snappyStream(InputStream compressed) throws IOException {
        var blocks = new DataInputStream(compressed);
        var all = new ByteArrayOutputStream();
        blocks.skipNBytes(SNAPPY_STREAM_HEADER);
        while (blocks.available() > 0 && all.size() <= LARGEST) {
            try (var block = snappyBlock(new ByteArrayInputStream(blocks.readNBytes(blocks.readInt())))) {
                all.write(block.readNBytes(LARGEST + 1 - all.size()));
            }
        }
        return new ByteArrayInputStream(all.toByteArray());
    }

    private static Optional<ByteBuffer> read(ByteBuffer in, Codec codec) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        try (var stream = codec.open(new ByteArrayInputStream(bytes))) {
            return Optional.of(ByteBuffer.wrap(stream.readNBytes(LARGEST + 1))).filter(all -> all.limit() <= LARGEST);
        } catch (IOException | RuntimeException malformed) {
            return Optional.empty();
        }
    }
}
