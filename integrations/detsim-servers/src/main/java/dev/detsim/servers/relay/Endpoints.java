package dev.detsim.servers.relay;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;

/** Converts between socket addresses and the endpoints in frames. */
final class Endpoints {
    private Endpoints() {
    }

    static InetSocketAddress decode(long endpoint) throws UnknownHostException {
        byte[] address = ByteBuffer.allocate(Integer.BYTES).putInt((int) (endpoint >> Short.SIZE)).array();
        return new InetSocketAddress(InetAddress.getByAddress(address), (char) endpoint);
    }

    static long encode(SocketAddress address) {
        var ip = (InetSocketAddress) address;
        return Integer.toUnsignedLong(ByteBuffer.wrap(ip.getAddress().getAddress()).getInt()) << Short.SIZE
                | ip.getPort();
    }
}
