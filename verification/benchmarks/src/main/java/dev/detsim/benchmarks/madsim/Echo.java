package dev.detsim.benchmarks.madsim;

import dev.detsim.Sim;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;

/** Makes 100,000 round trips of 16 bytes between two nodes. */
final class Echo {
    private static final int TRIPS = 100_000;
    private static final int PORT = 7000;
    private static final int BYTES = 16;

    @SuppressWarnings("AddressSelection") // a node has one address
    int run(Sim sim) throws Exception {
        sim.node("server").main(Echo::serve).start().awaitPort(PORT, Duration.ofMinutes(1));
        try (var socket = new Socket("server", PORT)) {
            socket.setTcpNoDelay(true);
            var in = socket.getInputStream();
            var out = socket.getOutputStream();
            byte[] message = new byte[BYTES];
            byte[] reply = new byte[BYTES];
            for (int trip = 0; trip < TRIPS; trip++) {
                Arrays.fill(message, (byte) trip);
                out.write(message);
                if (in.readNBytes(reply, 0, BYTES) != BYTES || !Arrays.equals(reply, message)) {
                    throw new AssertionError("reply [" + trip + "] differs from its message");
                }
            }
        }
        return TRIPS;
    }

    private static void serve() throws IOException {
        try (var listener = new ServerSocket(PORT); var socket = listener.accept()) {
            socket.setTcpNoDelay(true);
            var in = socket.getInputStream();
            var out = socket.getOutputStream();
            byte[] message = new byte[BYTES];
            while (in.readNBytes(message, 0, BYTES) == BYTES) {
                out.write(message);
            }
        }
    }
}
