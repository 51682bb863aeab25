package dev.detsim.tests.verdict;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import javax.sql.DataSource;

/** The main code of {@link ServiceHandlingTest}, which uses its dependencies through client libraries. The broken methods have their bugs on purpose. */
@SuppressWarnings("CatchAndPrintStackTrace")
record ServicePrograms(HttpClient client, URI server) {
    private static final ThreadLocal<Connection> BOUND = new ThreadLocal<>();

    /** Returns the number of requests that the server has got. */
    int charge() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(server).POST(HttpRequest.BodyPublishers.noBody())
                .header("Idempotency-Key", "order-7").timeout(Duration.ofSeconds(5)).build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() - 200;
    }

    int chargeInTwoAttempts() throws IOException, InterruptedException {
        try {
            return charge();
        } catch (IOException e) {
            return charge();
        }
    }

    /** Crashes if the server has got both attempts, which needs a lost reply. */
    String receipt() throws IOException, InterruptedException {
        return List.of("none", "paid").get(chargeInTwoAttempts());
    }

    int refund() throws IOException, InterruptedException {
        return client.send(HttpRequest.newBuilder(server).build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    void cancel() {
        System.out.println("canceled");
    }

    void sellAndLeak(DataSource pool) throws SQLException, IOException, InterruptedException {
        Connection connection = pool.getConnection();
        connection.setAutoCommit(false);
        System.out.printf("selling %s%n", server);
        chargeInTwoAttempts();
        connection.close();
    }

    void sell(DataSource pool) throws SQLException, IOException, InterruptedException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            chargeInTwoAttempts();
        }
    }

    /** Binds its transaction to the thread, as Spring does, and unbinds it only after a success. */
    void sellInBoundTransaction(DataSource pool) throws SQLException, IOException, InterruptedException {
        BOUND.set(pool.getConnection());
        BOUND.get().setAutoCommit(false);
        chargeInTwoAttempts();
        BOUND.get().close();
        BOUND.remove();
    }

    /** Keeps one connection for each thread on purpose, and ends each transaction. */
    void sellOnConnectionOfThread(DataSource pool) throws SQLException, IOException, InterruptedException {
        BOUND.set(pool.getConnection());
        BOUND.get().setAutoCommit(false);
        try {
            chargeInTwoAttempts();
        } finally {
            BOUND.get().rollback();
        }
    }

    /** The JDK keeps the socket of the first line for the next request. */
    void download(Path file) throws IOException {
        try (var in = server.toURL().openStream()) {
            Files.write(file, in.readAllBytes());
        }
    }

    /** The inner handler throws, but tells no listener. */
    static void saveAndCleanUp(Path file, Runnable cleanUp) {
        try {
            try {
                Files.writeString(file, "a");
            } catch (IOException e) {
                cleanUp.run();
                throw e;
            }
        } catch (IOException ignored) {
            // The caller never learns of it.
        }
    }

    void startConsumer(BlockingQueue<Runnable> orders, boolean isCorrect) {
        Thread.ofPlatform().daemon().start(() -> consume(orders, isCorrect));
    }

    private void consume(BlockingQueue<Runnable> orders, boolean isCorrect) {
        try {
            while (true) {
                Runnable done = orders.take();
                chargeOrLog(isCorrect);
                done.run();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void chargeOrLog(boolean logs) throws InterruptedException {
        try {
            charge();
        } catch (IOException e) {
            if (!logs) {
                throw new UncheckedIOException(e);
            }
            e.printStackTrace();
        }
    }
}
