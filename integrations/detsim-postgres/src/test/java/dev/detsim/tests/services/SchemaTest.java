package dev.detsim.tests.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;

class SchemaTest {
    @Simulation(seeds = 3)
    void twoReplicasCreateOneTable(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        var other = new FutureTask<>(() -> createTable(db));
        new Thread(other).start();
        assertEquals(0, createTable(db));
        assertEquals(0, other.get());
    }

    static int createTable(Postgres db) throws SQLException {
        try (var connection = db.connect(); var statement = connection.createStatement()) {
            statement.execute("select pg_advisory_lock(1)");
            return statement.executeUpdate("create table if not exists orders (id int)");
        }
    }
}
