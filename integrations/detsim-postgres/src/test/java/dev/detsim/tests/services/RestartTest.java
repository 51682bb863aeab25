package dev.detsim.tests.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Node;
import dev.detsim.junit.Simulation;
import dev.detsim.testcontainers.SimulatedContainers;
import java.sql.SQLException;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

@Testcontainers
class RestartTest {
    @Container
    static final PostgreSQLContainer<?> POSTGRES = new PostgreSQLContainer<>("postgres:15");

    @Simulation(seeds = 3)
    void aCommitSurvivesACrash() throws SQLException {
        assertEquals(1, update("create table orders as select 1 as id"));
        SimulatedContainers.node(POSTGRES).ifPresent(Node::restart);
        assertEquals(1, update("delete from orders"));
    }

    static int update(String sql) throws SQLException {
        try (var connection = POSTGRES.createConnection(""); var statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }
}
