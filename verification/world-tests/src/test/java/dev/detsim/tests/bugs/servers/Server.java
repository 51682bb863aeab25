package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Program;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Scanner;

/** Answers one line for each connection. */
final class Server {
    private static final int TICK_MILLIS = 10;

    private Server() {
    }

    /** Serves until the socket is closed. */
    static void serve(ServerSocket socket, Service service) {
        start(() -> tick(socket, service));
        try {
            while (true) {
                Socket client = socket.accept();
                start(() -> answer(client, service));
            }
        } catch (IOException e) {
            // the socket is closed
        }
    }

    private static void start(Program part) {
        var thread = new Thread(part.task());
        thread.setDaemon(true);
        thread.start();
    }

    private static void tick(ServerSocket socket, Service service) throws Exception {
        while (!socket.isClosed()) {
            Thread.sleep(TICK_MILLIS);
            service.tick();
        }
    }

    /** A client that does not wait for the answer is none of the server's business: a {@code PrintStream} throws nothing. */
    private static void answer(Socket client, Service service) throws Exception {
        try (client;
                var in = new Scanner(client.getInputStream());
                var out = new PrintStream(client.getOutputStream())) {
            if (in.hasNextLine()) {
                out.println(service.answer(in.nextLine()));
            }
        }
    }
}
