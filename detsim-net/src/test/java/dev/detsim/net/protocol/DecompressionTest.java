package dev.detsim.net.protocol;

import static dev.detsim.net.protocol.Decompression.LARGEST;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Checks the size limit. {@code KafkaEffectsTest} reads what the real compressors write. */
class DecompressionTest {
    static final byte[] LZ4_HEADER = HexFormat.of().parseHex("04224d18604082");
    private static final int BLOCK = 1 << 16;
    /** Each block has that many letters. */
    private static final String LZ4_BLOCK = "0b010000" + "1f610100" + "ff".repeat(256) + "e7" + "506161616161";
    private static final String SNAPPY_BLOCK = "808004" + "0061" + "fe0100".repeat(1023) + "fa0100";

    @Test
    void lz4IsReadUpToTheLimit() {
        assertThat(Decompression.lz4(lz4(LARGEST / BLOCK)).map(ByteBuffer::remaining)).contains(LARGEST);
        assertThat(Decompression.lz4(lz4(LARGEST / BLOCK + 1))).isEmpty();
    }

    @Test
    void snappyIsReadUpToTheLimit() {
        assertThat(Decompression.snappy(bytes(SNAPPY_BLOCK)).map(ByteBuffer::remaining)).contains(BLOCK);
        assertThat(Decompression.snappy(snappy(LARGEST / BLOCK)).map(ByteBuffer::remaining)).contains(LARGEST);
        assertThat(Decompression.snappy(snappy(LARGEST / BLOCK + 1))).isEmpty();
    }

    @Test
    void aTruncatedValueIsNotRead() {
        assertThat(Decompression.lz4(lz4(1).limit(100))).isEmpty();
        assertThat(Decompression.snappy(snappy(1).limit(100))).isEmpty();
    }

    private static ByteBuffer lz4(int blocks) {
        return bytes(HexFormat.of().formatHex(LZ4_HEADER) + LZ4_BLOCK.repeat(blocks) + "00000000");
    }

    private static ByteBuffer snappy(int blocks) {
        String block = HexFormat.of().toHexDigits(SNAPPY_BLOCK.length() / 2) + SNAPPY_BLOCK;
        return bytes("82534e41505059000000000100000001" + block.repeat(blocks));
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
