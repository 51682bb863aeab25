package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.check.Isolation;
import dev.detsim.check.ListAppendChecker;
import dev.detsim.tests.LongTest;
import java.sql.Connection;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each isolation level of a real server shows the anomalies that it allows, and no others. */
class IsolationTest {
    /** A JDBC level, what PostgreSQL's manual promises for it, and an anomaly that it allows. */
    enum Level {
        READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED, Isolation.READ_COMMITTED, "G-single"),
        REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ, Isolation.STRONG_SNAPSHOT_ISOLATION, "G2-item"),
        SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE, Isolation.SERIALIZABLE, "");

        final int jdbc;
        final Isolation promised;
        final String allowed;

        Level(int jdbc, Isolation promised, String allowed) {
            this.jdbc = jdbc;
            this.promised = promised;
            this.allowed = allowed;
        }
    }

    private static void check(Level level, int seeds) {
        var seedsByAnomaly = new TreeMap<String, Integer>();
        for (int seed = 0; seed < seeds; seed++) {
            Simulator.seed(seed)
                    .run(sim -> ListAppendChecker
                            .check(ListsClient.run(sim, level.jdbc, level.promised), Isolation.SERIALIZABLE)
                            .forEach(anomaly -> seedsByAnomaly.merge(anomaly.kind(), 1, Integer::sum)));
        }
        System.out
                .println(level + " passes " + seeds + " seeds; seeds with anomalies that it allows: " + seedsByAnomaly);
        assertThat(seedsByAnomaly)
                .matches(found -> level.allowed.isEmpty() ? found.isEmpty() : found.containsKey(level.allowed));
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aLevelShowsOnlyWhatItAllows(Level level) {
        check(level, 10);
    }

    @LongTest(quickForm = "aLevelShowsOnlyWhatItAllows")
    @ParameterizedTest
    @EnumSource
    void aLevelPasses200Seeds(Level level) {
        check(level, 200);
    }
}
