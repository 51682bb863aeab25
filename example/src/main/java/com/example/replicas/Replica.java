package com.example.replicas;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** One of three servers that copy each order to each other. Its deliberate bug: it never repeats a copy that failed. */
public final class Replica {
    private static final int PORT = 7000;
    private static final List<String> HOSTS = List.of("server1", "server2", "server3");
    private static final Set<String> ORDERS = new ConcurrentSkipListSet<>();

    private Replica() {
    }

    /** Serves until the process ends. The only argument is this server's host name. */
    public static void main(String[] args) throws IOException {
        try (var server = new ServerSocket(PORT)) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client, args[0]), "handler").start();
            }
        }
    }

    /** Sends {@code add ORDER}, {@code copy ORDER} or {@code list} to a server, and returns its reply. */
    public static String call(String host, String request, int timeoutMillis) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, PORT), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void serve(Socket client, String self) {
        try (client) {
            String request = new String(client.getInputStream().readAllBytes(), UTF_8);
            client.getOutputStream().write(reply(request, self).getBytes(UTF_8));
        } catch (IOException e) {
            System.out.println("could not reply: " + e.getMessage());
        }
    }

    private static String reply(String request, String self) {
        if (request.equals("list")) {
            return String.join("\n", ORDERS);
        }
        if (!request.matches("(add|copy) \\d+")) {
            return "bad request";
        }
        String order = request.substring(request.indexOf(' ') + 1);
        ORDERS.add(order);
        if (request.startsWith("add")) {
            HOSTS.stream().filter(host -> !host.equals(self)).forEach(host -> copy(order, host));
        }
        return "ok";
    }

    private static void copy(String order, String host) {
        try {
            call(host, "copy " + order, 500);
        } catch (IOException e) {
            System.out.println("could not copy order " + order + " to " + host);
        }
    }
}
