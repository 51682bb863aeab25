package dev.detsim.tests.verdict;

import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.h2.jdbc.JdbcException;
import org.h2.jdbc.JdbcStatement;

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

    /** Uses the driver's own class. */
    static String insert(JdbcStatement statement, int cents, int rows) {
        try {
            if (rows == 1) {
                return String.valueOf(statement.executeUpdate("insert into entries values (" + cents + ")"));
            }
            for (int row = 0; row < rows; row++) {
                statement.addBatch("insert into entries values (" + cents + ")");
            }
            return Arrays.toString(statement.executeLargeBatch());
        } catch (BatchUpdateException e) {
            return e.getClass().getName() + Arrays.toString(e.getUpdateCounts());
        } catch (SQLException e) {
            return e instanceof JdbcException ? "an exception of H2" : e.toString();
        }
    }

    /** A source whose {@code getConnection} declares no exception. */
    interface SteadySource extends DataSource {
        @Override
        Connection getConnection();
    }

    static String connectAndCommit(SteadySource source) {
        Connection connection = source.getConnection();
        try {
            connection.commit();
            return "committed";
        } catch (SQLException e) {
            return e.getClass().getName();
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
