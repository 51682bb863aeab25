package dev.detsim.net.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The header compression of one direction of an HTTP/2 connection (RFC 7541). Malformed input throws a runtime exception. */
public final class Hpack {
    /** Appendix A. */
    private static final List<Header> STATIC = Stream
            .of("""
                    :authority :method=GET :method=POST :path=/ :path=/index.html :scheme=http :scheme=https :status=200 :status=204
                    :status=206 :status=304 :status=400 :status=404 :status=500 accept-charset accept-encoding=gzip,_deflate
                    accept-language accept-ranges accept access-control-allow-origin age allow authorization cache-control
                    content-disposition content-encoding content-language content-length content-location content-range content-type
                    cookie date etag expect expires from host if-match if-modified-since if-none-match if-range if-unmodified-since
                    last-modified link location max-forwards proxy-authenticate proxy-authorization range referer refresh retry-after
                    server set-cookie strict-transport-security transfer-encoding user-agent vary via www-authenticate"""
                    .split("\\s", -1))
            .map(entry -> (entry.replace('_', ' ') + "=").split("=", -1))
            .map(parts -> new Header(parts[0], parts[1])).toList();
    private static final int FIRST_CAPACITY = 4096;
    private static final int ENTRY_OVERHEAD = 32;
    private static final int TABLE_SIZE_UPDATE = 0x20;

    /** The dynamic table, the newest entry first. */
    private final List<Header> table = new ArrayList<>();
    private int capacity = FIRST_CAPACITY;
    private int size;

    /** A header, with one character for each byte. */
    public record Header(String name, String value) {
        private int size() {
            return name.length() + value.length() + ENTRY_OVERHEAD;
        }
    }

    /** Creates the decoder for a new connection. */
    public Hpack() {
    }

    Hpack(Hpack other) {
        table.addAll(other.table);
        capacity = other.capacity;
        size = other.size;
    }

    /** Consumes a whole header block. */
    public List<Header> decode(ByteBuffer block) {
        var headers = new ArrayList<Header>();
        while (block.hasRemaining()) {
            int first = block.get(block.position());
            if (first < 0) {
                headers.add(entry(integer(block, 7)));
            } else if (first >= 0x40) {
                headers.add(literal(block, 6));
                table.addFirst(headers.getLast());
                size += headers.getLast().size();
            } else if (first >= TABLE_SIZE_UPDATE) {
                capacity = integer(block, 5);
            } else {
                headers.add(literal(block, 4));
            }
            while (size > capacity) {
                size -= table.removeLast().size();
            }
        }
        return headers;
    }

    private Header entry(int index) {
        return index <= STATIC.size() ? STATIC.get(index - 1) : table.get(index - 1 - STATIC.size());
    }

    private Header literal(ByteBuffer in, int prefixBits) {
        int index = integer(in, prefixBits);
        return new Header(index == 0 ? string(in) : entry(index).name, string(in));
    }

    private static String string(ByteBuffer in) {
        boolean isHuffman = in.get(in.position()) < 0;
        int length = integer(in, 7);
        ByteBuffer bytes = in.slice(in.position(), length);
        in.position(in.position() + length);
        return isHuffman ? Huffman.decode(bytes) : ISO_8859_1.decode(bytes).toString();
    }

    private static int integer(ByteBuffer in, int prefixBits) {
        int full = (1 << prefixBits) - 1;
        int value = in.get() & full;
        return value < full ? value : Math.addExact(full, Math.toIntExact(Protobuf.varint(in)));
    }

    /** Returns a block that uses no table, and empties the receiver's. Such blocks can be reordered and left out, but no other may follow them. */
    public static byte[] encode(List<Header> headers) {
        var out = new ByteArrayOutputStream();
        out.write(TABLE_SIZE_UPDATE);
        for (Header header : headers) {
            out.write(0);
            write(out, header.name);
            write(out, header.value);
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, String text) {
        out.write(Math.min(text.length(), 0x7f));
        for (int rest = text.length() - 0x7f; rest >= 0; rest = rest > 0x7f ? rest >> 7 : -1) {
            out.write(rest > 0x7f ? rest | 0x80 : rest);
        }
        out.writeBytes(text.getBytes(ISO_8859_1));
    }
}
