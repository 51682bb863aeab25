package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.junit.Simulation;
import dev.detsim.testcontainers.SimulatedContainers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** Tests as users of Testcontainers write them. {@link ContainerTest} runs them. */
final class ContainerSamples {
    private static final String IMAGE = "postgres:9.6";
    private static final String SCRIPT = "dev/detsim/postgres/container-schema.sql";

    private ContainerSamples() {
    }

    private static String query(PostgreSQLContainer<?> db, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(db.getJdbcUrl(), db.getUsername(), db.getPassword())) {
            return query(connection, sql);
        }
    }

    private static String query(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement(); var rows = statement.executeQuery(sql)) {
            assertThat(rows.next()).isTrue();
            return rows.getString(1);
        }
    }

    @Testcontainers(disabledWithoutDocker = true)
    static class Annotated {
        @Container
        static final PostgreSQLContainer<?> SHARED = new PostgreSQLContainer<>(IMAGE);
        @Container
        final PostgreSQLContainer<?> own = new PostgreSQLContainer<>(DockerImageName
                .parse("mirror.example.com/hub/postgres:9.6-alpine").asCompatibleSubstituteFor("postgres"))
                .withDatabaseName("shop").withUsername("clerk").withPassword("secret").withInitScript(SCRIPT)
                .withCommand("postgres", "-c", "max_connections=42", "--work-mem=5MB");

        @Test
        void hasTheDefaultsOfTestcontainers() throws SQLException {
            assertThat(query(SHARED, "select concat_ws(' ', current_database(), user, current_setting('fsync'),"
                    + " lower('Ä'), 'a' < 'B')")).isEqualTo("test test off ä t");
        }

        @Test
        void hasItsOwnConfiguration() throws SQLException {
            assertThat(query(own, "select concat_ws(' ', current_database(), user, current_setting('max_connections'),"
                    + " current_setting('work_mem'), 'a' < 'B', n) from stock")).isEqualTo("shop clerk 42 5MB f 5");
        }
    }

    static class Singleton {
        static final PostgreSQLContainer<?> DB = new PostgreSQLContainer<>(IMAGE)
                .withCopyFileToContainer(MountableFile.forClasspathResource(SCRIPT),
                        "/docker-entrypoint-initdb.d/1.sql")
                .withCopyToContainer(Transferable.of("""
                        copy stock from stdin;
                        ink;\t7
                        \\.
                        create database other;
                        \\connect other
                        create function f() returns int as $$ begin return 1; end $$ language plpgsql;
                        """), "/docker-entrypoint-initdb.d/2.sql");

        static {
            DB.start();
        }

        @Test
        void runsInitScriptsAndSurvivesAKill() throws SQLException {
            Node node = SimulatedContainers.node(DB).orElseThrow();
            assertThat(SimulatedContainers.nodes()).containsExactly(node);
            node.kill();
            assertThat(DB.isRunning()).isFalse();
            node.start();
            try (var connection = DB.createConnection("")) {
                assertThat(query(connection, "select string_agg(item, '' order by n) from stock")).isEqualTo("penink;");
                assertThat(query(connection, "select count(*) from pg_proc where proname = 'f'")).isEqualTo("0");
            }
            DB.stop();
            assertThat(node.isRunning()).isFalse();
            assertThat(SimulatedContainers.nodes()).isEmpty();
        }
    }

    static class Url {
        @Test
        void connects() throws SQLException {
            try (var connection =
                    DriverManager.getConnection("jdbc:tc:postgresql:9.6:///shop?TC_INITSCRIPT=" + SCRIPT)) {
                assertThat(query(connection, "select n from stock")).isEqualTo("5");
            }
        }
    }

    static class Localhost {
        @Test
        void reachesTheOnlyContainerWithThatPort() throws SQLException {
            try (var db = new GenericContainer<>(IMAGE).withEnv("POSTGRES_PASSWORD", "secret").withExposedPorts(5432)) {
                db.start();
                String url = "jdbc:postgresql://localhost:" + db.getFirstMappedPort() + "/postgres";
                try (var other = new PostgreSQLContainer<>(IMAGE)) {
                    other.start();
                    assertThatThrownBy(() -> DriverManager.getConnection(url, "postgres", "secret"))
                            .hasRootCauseInstanceOf(ConnectException.class);
                }
                try (var connection = DriverManager.getConnection(url, "postgres", "secret")) {
                    assertThat(query(connection, "select user")).isEqualTo("postgres");
                }
            }
        }
    }

    /** Do not change this code, because a saved plan counts its operations. */
    @Testcontainers
    static class Retried {
        @Container
        static final PostgreSQLContainer<?> DB = new PostgreSQLContainer<>(IMAGE).withInitScript(SCRIPT)
                .withUrlParam("socketTimeout", "5");

        /** The bug: an attempt that fails may have been committed. */
        @Test
        void takesOneItem() throws InterruptedException {
            assertThat(retried("update stock set n = n - 1 returning n")).isEqualTo("4");
        }

        private static String retried(String sql) throws InterruptedException {
            while (true) {
                try {
                    return query(DB, sql);
                } catch (SQLException e) {
                    Thread.sleep(500);
                }
            }
        }
    }

    @Testcontainers
    static class OtherImage {
        @Container
        static final GenericContainer<?> REDIS = new GenericContainer<>("redis:7");

        @Test
        void runs() {
            assertThat(REDIS.isRunning()).isTrue();
        }
    }

    @Testcontainers(disabledWithoutDocker = true)
    static class BrokenSchema {
        @Container
        static final PostgreSQLContainer<?> DB = withBrokenScript();

        @Test
        void runs() {
            assertThat(DB.isRunning()).isTrue();
        }
    }

    private static PostgreSQLContainer<?> withBrokenScript() {
        return new PostgreSQLContainer<>(IMAGE).withCopyToContainer(Transferable.of("create tabel t (id int);"),
                "/docker-entrypoint-initdb.d/schema.sql");
    }

    static class FailedStarts {
        /** Such scripts run before the server gets its node. */
        @Simulation(seeds = 1)
        void copiedScript() {
            assertDoesNotStart(withBrokenScript(), "syntax error", UnknownHostException.class);
        }

        @Simulation(seeds = 1)
        void missingScript() {
            assertDoesNotStart(new PostgreSQLContainer<>(IMAGE).withInitScript("absent.sql"), "absent.sql",
                    ConnectException.class);
        }

        @Simulation(seeds = 1)
        void scriptThatRunsTwice() {
            assertDoesNotStart(new PostgreSQLContainer<>(IMAGE).withInitScripts(SCRIPT, SCRIPT), "already exists",
                    ConnectException.class);
        }

        private static void assertDoesNotStart(PostgreSQLContainer<?> db, String cause,
                Class<? extends Exception> connectError) {
            assertThatThrownBy(db::start).isInstanceOf(ContainerLaunchException.class).hasStackTraceContaining(cause);
            assertThat(db.getContainerId()).isNull();
            assertThatThrownBy(() -> DriverManager.getConnection("jdbc:postgresql://postgres/test", "test", "test"))
                    .hasRootCauseInstanceOf(connectError);
        }
    }

    static class Limits {
        @Simulation(seeds = 1)
        void restrictedSetting() {
            new PostgreSQLContainer<>(IMAGE).withCommand("postgres", "-c", "ssl=on").start();
        }

        @Simulation(seeds = 1)
        void scriptThatReadsAFile() {
            new PostgreSQLContainer<>(IMAGE)
                    .withCopyToContainer(Transferable.of("\\i other.sql"), "/docker-entrypoint-initdb.d/1.sql").start();
        }
    }

    static class OtherUses {
        @Simulation(seeds = 1)
        void otherImage() {
            new GenericContainer<>("supabase/postgres:15").start();
        }

        @Simulation(seeds = 1)
        void missingModule() {
            new GenericContainer<>("apache/kafka:4.0.0").start();
        }

        @Simulation(seeds = 1)
        void shellScript() {
            new PostgreSQLContainer<>(IMAGE)
                    .withCopyToContainer(Transferable.of("true"), "/docker-entrypoint-initdb.d/1.sh")
                    .start();
        }

        @Simulation(seeds = 1)
        void fixedPort() {
            var db = new PostgreSQLContainer<>(IMAGE);
            db.setPortBindings(List.of("5432:5432"));
            db.start();
        }

        @Simulation(seeds = 1)
        void command() throws IOException, InterruptedException {
            var db = new PostgreSQLContainer<>(IMAGE);
            db.start();
            assertThat(db.execInContainer("true").getExitCode()).isZero();
        }

        @Simulation(seeds = 1)
        void networks() {
            var db = new PostgreSQLContainer<>(IMAGE);
            db.start();
            assertThat(db.getContainerInfo().getNetworkSettings().getNetworks()).isNotEmpty();
        }

        @Simulation(seeds = 1)
        void logs() {
            var db = new PostgreSQLContainer<>(IMAGE);
            db.start();
            assertThat(db.getLogs()).isNotEmpty();
        }
    }
}
