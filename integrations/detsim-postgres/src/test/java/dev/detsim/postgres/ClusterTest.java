package dev.detsim.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.server.Cluster;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** The expectations are those of the official Docker image's entry point. */
class ClusterTest {
    private static String value(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement(); var rows = statement.executeQuery(query)) {
            rows.next();
            return rows.getString(1);
        }
    }

    @Simulation(seeds = 1, races = "off")
    void theUserIsTheOnlySuperuserAndTextSortsByLanguage(Sim sim) throws Exception {
        var cluster = new Cluster("My \"shop\"", "test", "it's secret", "en_US.utf8");
        var db = Postgres.start(sim, "db", cluster, Map.of("fsync", "off"));
        boolean hasIcu;
        try (var c = db.connect()) {
            hasIcu = value(c, "select bool_or(collname = 'en-x-icu') from pg_collation").equals("t");
            assertThat(value(c, "select current_user || '@' || current_database()")).isEqualTo("test@My \"shop\"");
            assertThat(value(c, "select string_agg(rolname, ',') from pg_roles where rolcanlogin")).isEqualTo("test");
            assertThat(value(c, "select count(*) from pg_database where datname = 'postgres'")).isEqualTo("1");
            assertThat(value(c, "select string_agg(lower(s), ' ' order by s) from unnest(array['b', 'C', 'Ä']) s"))
                    .isEqualTo(hasIcu ? "ä b c" : "c b ä");
            assertThat(db.majorVersion()).isEqualTo(c.getMetaData().getDatabaseMajorVersion());
        }
        assertThat(db.notices()).hasSize(hasIcu ? 0 : 1)
                .allMatch(notice -> notice.contains("en_US.utf8 is replaced by C.UTF-8"));
        assertThatThrownBy(() -> DriverManager.getConnection(db.jdbcUrl(), "test", "wrong"))
                .hasMessageContaining("password authentication failed");
    }

    @Tag("slow")
    @Simulation(seeds = 1, races = "off")
    void withoutAPasswordTheServerTrustsEveryClient(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db", new Cluster("postgres", "app", "", "C"), Map.of());
        try (var c = DriverManager.getConnection(db.jdbcUrl(), "app", "anything")) {
            assertThat(value(c, "select current_user")).isEqualTo("app");
        }
        assertThat(db.notices()).isEmpty();
    }
}
