package dev.detsim.tests.bugs.servers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Asks a server.
 *
 * @param host where it runs
 * @param port where it listens
 */
record Client(String host, int port) {
    /** The answer to a line. */
    String ask(String request) throws Exception {
        return ask(request, 0);
    }

    /** The same, with a limit in milliseconds: a {@link java.net.SocketTimeoutException} if there is no answer by then. */
    String ask(String request, int limit) throws Exception {
        try (Socket socket = connect()) {
            socket.setSoTimeout(limit);
            socket.getOutputStream().write((request + "\n").getBytes());
            return new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine();
        }
    }

    /** Waits until the server has started. */
    private Socket connect() throws IOException, InterruptedException {
        while (true) {
            var socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(host, port));
                return socket;
            } catch (ConnectException e) {
                socket.close();
                Thread.sleep(1);
            }
        }
    }
}
