package dev.detsim.programs.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.net.protocol.Hpack;
import dev.detsim.net.protocol.Hpack.Header;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.netty.util.AsciiString;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Compares detsim's header compression with Netty's. */
class HpackTest {
    private static List<Header> listOf(Http2Headers headers) {
        var list = new ArrayList<Header>();
        headers.forEach(header -> list.add(new Header(header.getKey().toString(), header.getValue().toString())));
        return list;
    }

    private static List<Header> decodedByNetty(byte[] block) throws Http2Exception {
        return listOf(new DefaultHttp2HeadersDecoder(false).decodeHeaders(1, Unpooled.wrappedBuffer(block)));
    }

    @Test
    void theStaticTableIsTheSame() throws Http2Exception {
        for (int index : IntStream.rangeClosed(1, 61).toArray()) {
            byte[] block = {(byte) (0x80 | index)};
            assertThat(new Hpack().decode(ByteBuffer.wrap(block))).isEqualTo(decodedByNetty(block));
        }
    }

    /** Netty uses the Huffman code only if that is shorter, so each byte comes with cheap ones. Repeats and size changes exercise the table. */
    @Test
    void everyByteSurvivesBothDirections() throws Http2Exception {
        var random = new Random(1);
        var decoder = new Hpack();
        try (var encoder = new DefaultHttp2HeadersEncoder(Http2HeadersEncoder.NEVER_SENSITIVE, true, 16, 0)) {
            for (int i = 0; i < 1024; i++) {
                var headers = new DefaultHttp2Headers(false)
                        .add("own", new AsciiString(("e".repeat(12) + (char) (i % 256)).getBytes(ISO_8859_1)))
                        .add("key" + random.nextInt(8), "v" + random.nextInt(4)).add("etag", "~".repeat(i));
                if (i % 100 == 99) {
                    encoder.maxHeaderTableSize(random.nextInt(8192));
                }
                var block = Unpooled.buffer();
                encoder.encodeHeaders(1, headers, block);
                assertThat(decoder.decode(block.nioBuffer())).isEqualTo(listOf(headers));
                assertThat(decodedByNetty(Hpack.encode(listOf(headers)))).isEqualTo(listOf(headers));
            }
        }
    }
}
