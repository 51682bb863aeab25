package dev.detsim.tests.verdict;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The main code of {@link InjectedFaultsTest}. Each method makes one call, and returns its result or its exception as text. */
final class InjectedCalls {
    private InjectedCalls() {
    }

    static String read(Socket socket) {
        try {
            return String.valueOf(socket.getInputStream().read(new byte[8]));
        } catch (IOException e) {
            return e.toString();
        }
    }

    static String load(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }

    static String await(CountDownLatch latch, long nanos) {
        try {
            return String.valueOf(latch.await(nanos, TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            return e + ", status " + Thread.currentThread().isInterrupted();
        }
    }

    static String write(WritableByteChannel channel) {
        try {
            return String.valueOf(channel.write(ByteBuffer.allocate(1)));
        } catch (IOException e) {
            return e + ", open " + channel.isOpen() + ", status " + Thread.currentThread().isInterrupted();
        }
    }

    static String commit(Connection connection) {
        try {
            connection.commit();
            return "committed";
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    static void call(Runnable callback, Consumer<Throwable> onError) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            onError.accept(e);
        }
    }
}
