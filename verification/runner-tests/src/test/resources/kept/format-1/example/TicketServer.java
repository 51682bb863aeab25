package com.example.tickets;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DSYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Gives out numbers: whoever connects is sent the next one. The last one is kept in a file. */
public final class TicketServer {
    private static final Path LAST = Path.of("last-number");
    private static final Path NEXT = Path.of("next-number");

    private TicketServer() {
    }

    /** Serves on port 7000 until the process ends. */
    public static void main(String[] args) throws IOException {
        try (var server = new ServerSocket(7000)) {
            while (true) {
                serve(server.accept());
            }
        }
    }

    private static void serve(Socket client) throws IOException {
        int number = next();
        try (client) {
            new DataOutputStream(client.getOutputStream()).writeInt(number);
        } catch (IOException e) {
            System.out.println("nobody took number " + number + ": " + e.getMessage());
        }
    }

    private static int next() throws IOException {
        int number = Files.exists(LAST) ? Integer.parseInt(Files.readString(LAST)) + 1 : 1;
        Files.writeString(NEXT, Integer.toString(number), CREATE, TRUNCATE_EXISTING, WRITE, DSYNC);
        Files.move(NEXT, LAST, StandardCopyOption.ATOMIC_MOVE);
        try (var directory = FileChannel.open(Path.of("."))) {
            directory.force(true); // or the new name may be gone with the power
        }
        return number;
    }
}
