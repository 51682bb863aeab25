package dev.detsim.tests.postgres;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Clients on nodes of their own, each with a connection pool. */
record Workload(Sim sim, Postgres db) {
    private static final String SERIALIZATION_FAILURE = "40001";

    interface Work {
        void run(Connection connection, int client, int round) throws SQLException, InterruptedException;
    }

    /** Three clients each do some rounds, with random pauses. They retry after a serialization failure. */
    void inRounds(int rounds, Duration longestPause, Work work) throws InterruptedException {
        List<Node> apps = sim.nodes("app", 3);
        var connected = new CountDownLatch(apps.size());
        var done = new CountDownLatch(apps.size());
        apps.forEach(app -> app.main(() -> {
            try (var pool = Sql.pool(db, 1)) {
                pool.getConnection().close();
                connected.countDown();
                connected.await();
                for (int round = 0; round < rounds;) {
                    Thread.sleep(Duration.ofNanos(ThreadLocalRandom.current().nextLong(longestPause.toNanos())));
                    round += succeeds(pool, work, apps.indexOf(app), round) ? 1 : 0;
                }
            }
            done.countDown();
        }).start());
        done.await();
    }

    private static boolean succeeds(DataSource pool, Work work, int client, int round)
            throws SQLException, InterruptedException {
        try (var connection = pool.getConnection()) {
            work.run(connection, client, round);
            return true;
        } catch (SQLException e) {
            if (SERIALIZATION_FAILURE.equals(e.getSQLState())) {
                return false;
            }
            throw e;
        }
    }

    /** Six threads on two nodes work for three seconds, while faults strike them and the server. They ignore errors. */
    void underFaults(Faults faults, Work work) throws InterruptedException {
        List<Node> apps = sim.nodes("app", 2);
        apps.forEach(app -> app.main(() -> {
            var pool = Sql.pool(db, 2);
            for (int i = 0; i < 3; i++) {
                new Thread(() -> forever(pool, work, apps.indexOf(app))).start();
            }
        }).start());
        sim.faults(faults, Stream.concat(apps.stream(), Stream.of(db.node())).toList());
        Thread.sleep(3000);
        sim.heal();
        apps.forEach(Node::kill);
        sim.eventually("a running server", Duration.ofMinutes(1), this::answers);
    }

    private void forever(DataSource pool, Work work, int client) {
        for (int round = 0;; round++) {
            try {
                Thread.sleep(ThreadLocalRandom.current().nextInt(100));
                try (var connection = pool.getConnection()) {
                    work.run(connection, client, round);
                    sim.count("succeeded", 1);
                }
            } catch (SQLException e) {
                sim.count("failed with " + e.getSQLState(), 1);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private boolean answers() {
        try {
            return Sql.run(db, "select 1").equals("1");
        } catch (SQLException notYet) {
            return false;
        }
    }
}
