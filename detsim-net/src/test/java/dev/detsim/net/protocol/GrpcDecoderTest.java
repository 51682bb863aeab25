package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.net.protocol.Hpack.Header;
import dev.detsim.net.protocol.Protocol.Side;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The frames of HTTP/2, and the summaries of gRPC calls. {@code HpackTest} in the module {@code programs} compares the headers with Netty's. */
class GrpcDecoderTest {
    private static final byte[] PREFACE = bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
    private static final byte[] SETTINGS =
            new Frame(Frame.SETTINGS, 0, 0, ByteBuffer.allocate(6), List.of(), 0).encode();
    /** Its headers need a continuation. The first data has padding, a whole message and the start of another. */
    private static final byte[] REQUESTS = join(PREFACE, SETTINGS,
            new Frame(Frame.HEADERS, Frame.PRIORITY, 1, ByteBuffer.allocate(5),
                    List.of(new Header(":path", "/kv.Store/Put"), new Header("authorization", "x".repeat(17_000)),
                            new Header("content-type", "application/grpc+proto"), new Header("grpc-timeout", "1500m")),
                    0).encode(),
            data(Frame.PADDED, "\2" + "\0\0\0\0\3one" + "\0\0" + "\0\0"), data(Frame.END_STREAM, "\0\0\2\10\7"));
    private static final byte[] REPLIES = join(SETTINGS, data(0, "\0\0\0\0\0"),
            Frame.trailers(1, List.of(new Header("grpc-status", "5"), new Header("grpc-message", "gone"))).encode());

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private static byte[] data(int flags, String payload) {
        return new Frame(Frame.DATA, flags, 1, ByteBuffer.wrap(bytes(payload)), List.of(), 0).encode();
    }

    private static byte[] join(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        List.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    private static List<String> summaries(byte[] requests, byte[] replies, int piece) {
        var decoder = new GrpcDecoder();
        var summaries = new ArrayList<String>();
        for (Side side : Side.values()) {
            byte[] all = side == Side.CLIENT ? requests : replies;
            for (int at = 0; at < all.length; at += piece) {
                if (!decoder.decode(side, ByteBuffer.wrap(all).slice(at, Math.min(piece, all.length - at)),
                        summaries::add)) {
                    return summaries;
                }
            }
        }
        return summaries;
    }

    @Property(seed = "1", tries = 30)
    void summariesDoNotDependOnHowTheBytesAreSplit(@ForAll @IntRange(min = 1, max = 20_000) int piece) {
        assertThat(summaries(REQUESTS, REPLIES, piece)).containsExactly("kv.Store/Put #1 \"one\" (deadline 1.5 s)",
                "kv.Store/Put #1 {1: 7} (deadline 1.5 s)", "reply of kv.Store/Put #1 {}",
                "status NOT_FOUND of kv.Store/Put #1 \"gone\"");
    }

    @Property(seed = "2", tries = 300)
    void aWrongByteNeverThrows(@ForAll @IntRange(min = -130, max = 90) int offset, @ForAll byte value) {
        byte[] requests = REQUESTS.clone();
        requests[Math.floorMod(offset, requests.length)] = value;
        assertThat(summaries(requests, REPLIES, 5000)).hasSizeLessThan(8);
    }

    @Property(seed = "3", tries = 100)
    void aFrameSurvivesItsEncoding(@ForAll @IntRange(max = 40_000) int length, @ForAll @IntRange(min = 1) int stream) {
        var reader = new FrameReader(Side.SERVER);
        var headers = List.of(new Header("name", "\u00ff".repeat(length)));
        ByteBuffer bytes = ByteBuffer.wrap(join(SETTINGS, Frame.trailers(stream, headers).encode()));
        assertThat(reader.read(bytes)).isNotNull();
        Frame frame = Objects.requireNonNull(reader.read(bytes));
        assertThat(List.of(frame.stream(), frame.endsStream(), frame.headers())).containsExactly(stream, true, headers);
    }

    @Test
    void aPeekNamesTheCallAndChangesNothing() {
        var calls = new GrpcCalls(new CallState.Route("a", "b"));
        for (int i = 0; i < 2; i++) {
            assertThat(calls.peek(Side.CLIENT, ByteBuffer.wrap(REQUESTS)))
                    .contains(new GrpcCalls.Write("kv.Store/Put", true));
        }
    }

    @Property(seed = "4", tries = 500)
    void anyMessageIsOneShortLine(@ForAll @Size(max = 600) byte[] message) {
        assertThat(MessageText.of("kv.Store/Put", message)).hasSizeBetween(1, 163).doesNotContain("\n", "\r");
    }

    @Test
    void protobufShowsNestedMessagesAndMasksSecrets() {
        assertThat(MessageText.of("kv.Store/Put", bytes("\n\5\n\1a\20\1" + "\22\20password=hunter2" + "\35\1\0\0\0")))
                .isEqualTo("{1: {1: \"a\", 2: 1}, 2: \"password=***\", 3: 0x1}");
        assertThat(MessageText.of("kv.Store/Put", bytes("\n\13db/password" + "\22\7hunter2")))
                .isEqualTo("{1: \"db/password\", 2: ***}");
    }

    @ParameterizedTest
    @CsvSource({"etcdserverpb.Auth/UserAdd, true", "Users/Login, true", "Users/ChangePassword, true",
        "Access/Authorize, true", "Books/ListAuthors, false"})
    void aMethodCanSayThatItsMessagesAreSecret(String method, boolean isMasked) {
        assertThat(MessageText.of(method, bytes("\n\7hunter2"))).isEqualTo(isMasked ? "***" : "{1: \"hunter2\"}");
    }
}
