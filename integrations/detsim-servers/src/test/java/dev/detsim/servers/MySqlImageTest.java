package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.tests.servers.Machine;
import java.io.IOException;
import java.sql.DriverManager;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Without the server's client, JDBC runs the init scripts that it cannot corrupt, and the node says how it differs. */
@Machine.Traces
class MySqlImageTest {
    private static Recipe with(String script) {
        return new Recipe("mariadb", "10.3",
                new TreeMap<>(Map.of("MYSQL_DATABASE", "test", "MYSQL_ROOT_PASSWORD", "test")),
                List.of(), new TreeMap<>(Map.of("/docker-entrypoint-initdb.d/1.sql", script.getBytes(ISO_8859_1))));
    }

    @Test
    void onlyTextRunsWithoutTheClient() throws IOException {
        Machine.require("mariadbd");
        var image = new MySqlImage(false);
        Simulator.seed(0).run(sim -> {
            assertThat(image.start(sim, "db", with("create table t (n int)")).notices().toString())
                    .contains("no named time zones", "init scripts with JDBC");
            try (var db = DriverManager.getConnection("jdbc:mariadb://db/test", "root", "test")) {
                assertThat(db.createStatement().execute("select * from t")).isTrue();
            }
            assertThatThrownBy(() -> image.start(sim, "other", with("select '\u0089'")))
                    .isInstanceOf(ServerUnavailable.class).hasMessageContaining("is not UTF-8");
        });
    }
}
