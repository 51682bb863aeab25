package dev.detsim.workloads;

import dev.detsim.Sim;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Makes 100,000 round trips of 16 bytes between two nodes. */
final class Echo {
    private static final int TRIPS = 100_000;
    private static final int PORT = 7000;
    private static final int BYTES = 16;

    @SuppressWarnings("AddressSelection") // a node has one address
    void roundTrips(Sim sim) throws Exception {
        sim.node("server").main(Echo::serve).start();
        Thread.sleep(1_000);
        try (var socket = new Socket("server", PORT)) {
            socket.setTcpNoDelay(true);
            var in = socket.getInputStream();
            var out = socket.getOutputStream();
            byte[] message = new byte[BYTES];
            for (int trip = 0; trip < TRIPS; trip++) {
                out.write(message);
                if (in.readNBytes(message, 0, BYTES) != BYTES) {
                    throw new AssertionError("the server has closed the connection");
                }
            }
        }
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
