package dev.detsim.servers.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.servers.process.Frame;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Answers the server's DNS queries over TCP (RFC 1035) with the simulation's names. It knows only IPv4 addresses. */
final class NameServer implements Link {
    /** As in the resolv.conf of machine.txt. */
    static final String ENDPOINT = "127.0.0.53:53";
    private static final int HEADER_BYTES = 12;
    private static final int RECORD_BYTES = 16;
    /** An authoritative answer to a recursive query. */
    private static final int ANSWER_FLAGS = 0x8580;
    private static final int SERVER_FAILURE = 2;
    private static final int NO_SUCH_NAME = 3;
    /** The type A and the class IN. */
    private static final int ADDRESS_QUESTION = 0x10001;

    private final Relay relay;
    private final int id;
    private final ByteQueue received = new ByteQueue();

    NameServer(Relay relay, int id) {
        this.relay = relay;
        this.id = id;
        // A native program has no cache but its own. These properties belong to the node's process.
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }

    @Override
    public void receive(Frame frame) {
        received.add(frame.content());
        while (received.size() >= Short.BYTES && received.size() >= Short.BYTES + received.view().getChar()) {
            ByteBuffer query = received.take(received.take(Short.BYTES).getChar());
            // A slow lookup must not stop the server's other threads.
            new Thread(() -> relay.post(Frame.data(id, answer(query))), "name lookup").start();
        }
    }

    private static byte[] answer(ByteBuffer query) {
        var labels = new ArrayList<String>();
        for (int length = query.position(HEADER_BYTES).get(); length > 0; length = query.get()) {
            byte[] label = new byte[length];
            query.get(label);
            labels.add(new String(label, ISO_8859_1));
        }
        boolean wantsAddresses = query.getInt() == ADDRESS_QUESTION;
        try {
            return answer(query, 0, Stream.of(InetAddress.getAllByName(String.join(".", labels)))
                    .filter(address -> wantsAddresses && address instanceof Inet4Address).toList());
        } catch (UnknownHostException e) {
            return answer(query, String.valueOf(e.getMessage()).contains("Temporary") ? SERVER_FAILURE : NO_SUCH_NAME,
                    List.of());
        }
    }

    /** The query's position is at the end of its question. */
    private static byte[] answer(ByteBuffer query, int code, List<InetAddress> addresses) {
        int length = query.position() + RECORD_BYTES * addresses.size();
        ByteBuffer answer = ByteBuffer.allocate(Short.BYTES + length);
        answer.putChar((char) length).putChar(query.getChar(0)).putChar((char) (ANSWER_FLAGS | code));
        answer.putChar((char) 1).putChar((char) addresses.size()).putInt(0).put(query.flip().position(HEADER_BYTES));
        for (InetAddress address : addresses) {
            answer.putChar((char) (0xc000 | HEADER_BYTES)); // points to the question's name
            answer.putInt(ADDRESS_QUESTION).putInt(0).putChar((char) Integer.BYTES).put(address.getAddress());
        }
        return answer.array();
    }
}
