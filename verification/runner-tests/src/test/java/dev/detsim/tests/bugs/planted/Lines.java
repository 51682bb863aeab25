package dev.detsim.tests.bugs.planted;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Questions and answers over TCP, of one line each. */
final class Lines {
    private static final int PORT = 7000;
    private static final int PATIENCE_MILLIS = 500;

    private Lines() {
    }

    /** Answers a question; what it throws ends the connection without an answer. */
    @FunctionalInterface
    interface Answers {
        String to(String question) throws IOException;
    }

    /** Answers for as long as the process lives. */
    static void serve(Answers answers) throws IOException {
        try (var server = new ServerSocket(PORT)) {
            while (true) {
                var client = server.accept();
                new Thread(() -> answer(client, answers)).start();
            }
        }
    }

    private static void answer(Socket client, Answers answers) {
        try (client) {
            var question = reader(client).readLine();
            if (question != null) {
                print(client, answers.to(question));
            }
        } catch (IOException e) {
            // the client will ask again
        }
    }

    /** The answer of a machine, if there is one within a while. */
    static String ask(String host, String question) throws IOException {
        try (var server = new Socket()) {
            server.connect(new InetSocketAddress(host, PORT), PATIENCE_MILLIS);
            server.setSoTimeout(PATIENCE_MILLIS);
            print(server, question);
            var answer = reader(server).readLine();
            if (answer == null) {
                throw new EOFException("no answer");
            }
            return answer;
        }
    }

    private static BufferedReader reader(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    private static void print(Socket socket, String line) throws IOException {
        new PrintStream(socket.getOutputStream(), true, StandardCharsets.UTF_8).println(line);
    }
}
