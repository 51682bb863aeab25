package dev.detsim.tests.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.servers.NativeServer;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.SimulatedContainers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.MariaDBContainer;
import org.testcontainers.images.builder.Transferable;
import redis.clients.jedis.Jedis;

/** Containers become nodes. An {@link EscapeError} is what makes a plain JUnit test run without simulation. */
@Machine.Traces
@Tag("slow")
class ContainersTest {
    private static GenericContainer<?> redis(String tag) {
        return new GenericContainer<>("redis:" + tag).withExposedPorts(6379);
    }

    private static MariaDBContainer<?> mariaDb(String script) {
        return new MariaDBContainer<>("mariadb:10.3").withDatabaseName("my_shop").withUsername("app")
                .withPassword("it's").withCommand("--max-connections=77", "--port=3306")
                .withCopyToContainer(Transferable.of(script), "/docker-entrypoint-initdb.d/1.sql");
    }

    private static GenericContainer<?> mapped(NativeServer server) {
        SimulatedContainers.map("example/other", (sim, name, _) -> server.start(sim, name, 80));
        return new GenericContainer<>("example/other:1");
    }

    private static void assertFails(String reason, Supplier<GenericContainer<?>> container) {
        assertThat(Simulator.seed(0).result(_ -> container.get().start()).failure().orElseThrow())
                .isInstanceOf(ContainerLaunchException.class).hasStackTraceContaining(reason);
    }

    private static void assertFallsBack(String reason, Supplier<GenericContainer<?>> container) {
        assertThat(Simulator.seed(0).result(_ -> container.get().start()).failure().orElseThrow())
                .isInstanceOf(EscapeError.class).hasMessageContaining(reason);
    }

    @Test
    void aGenericContainerRunsRedis() throws IOException {
        Machine.require("redis-server");
        RunResult run = Simulator.seed(0).run(_ -> {
            var redis = redis("5-alpine")
                    .withCopyToContainer(Transferable.of("maxmemory 9000000\ndir /data"), "/etc/redis.conf")
                    .withCommand("redis-server", "/etc/redis.conf", "--requirepass", "a \"b\"");
            redis.start();
            try (var jedis = new Jedis(redis.getHost(), redis.getFirstMappedPort())) {
                assertThatThrownBy(() -> jedis.get("key")).hasMessageContaining("NOAUTH");
                jedis.auth("a \"b\"");
                assertThat(jedis.configGet("maxmemory")).containsValue("9000000");
            }
        });
        assertThat(run.counters().toString()).contains("[redis:5-alpine] runs as Redis ");
    }

    @Test
    void whatANodeWouldNotHonorFallsBack() throws IOException {
        Machine.require("redis-server");
        assertFallsBack("is older than the image", () -> redis("99.0"));
        assertFallsBack("the command [sh -c true]", () -> redis("5").withCommand("sh -c true"));
        assertFallsBack("the setting [loadmodule", () -> redis("5").withCommand("--loadmodule a.so"));
        assertFallsBack("exited with the status [1]", () -> redis("5").withCommand("--setting-of-version-5 yes"));
        assertFallsBack("SimulatedContainers.map", () -> new GenericContainer<>("example/other:1"));
        assertFallsBack("[no-such-server] was not found", () -> mapped(NativeServer.command("no-such-server")));
    }

    @Test
    void aMistypedOptionFailsTheTest(@TempDir Path empty) {
        Machine.withOptions(Map.of(Installations.PROPERTY, empty.resolve("typo").toString()), () -> {
            assertFails("typo], which does not exist", () -> redis("5"));
            assertFails("typo], which does not exist", () -> mapped(NativeServer.command("true")));
        });
    }

    @Test
    void aBrokenSetUpFailsTheTest() {
        assertFails("No such file", () -> mapped(NativeServer.command("true").setUp("cat", "absent")));
        assertFails("set-up failed", () -> mapped(NativeServer.command("true").setUp("sleep", "9999999")));
    }

    @Test
    void aSetUpThatCannotBeSimulatedFallsBack() throws Exception {
        String probe = Machine.probe();
        assertFallsBack("[no-such-tool] was not found",
                () -> mapped(NativeServer.command("true").setUp("no-such-tool")));
        assertFallsBack("the system call", () -> mapped(NativeServer.command("true").setUp(probe, "unknown_call")));
    }

    @Test
    void anotherPortOfMariaDbFallsBack() throws IOException {
        Machine.require("mariadbd");
        assertFallsBack("the setting [port=33060]", () -> mariaDb("").withCommand("--port=33060"));
    }

    @Test
    void aSettingThatTheImagesOwnVersionRejectsFailsTheTest() throws Exception {
        Machine.require("redis-server");
        String version = Product.REDIS.find(Installations.ofThisMachine()).version();
        Simulator.seed(0).run(_ -> assertThatThrownBy(redis(version).withCommand("--apendonly yes")::start)
                .isInstanceOf(ContainerLaunchException.class));
    }

    /** The expected values come from the entry point's steps, repeated on a plain server. */
    @Test
    void mariaDbStartsAsItsImageDoes() throws IOException {
        Machine.require("mariadb-tzinfo-to-sql");
        byte[] dump =
                "create table position (id binary(4), at datetime); insert into position values ('\u0089PNG', now());"
                        .getBytes(ISO_8859_1);
        SimBody body = _ -> {
            var db = mariaDb("set global sql_mode = ''; set global wait_timeout = 5; create table names (name text);")
                    .withCopyToContainer(Transferable.of(dump), "/docker-entrypoint-initdb.d/2.sql")
                    .withCopyToContainer(Transferable.of("insert into names values ('Zoë');"),
                            "/docker-entrypoint-initdb.d/B.sql")
                    .withCopyToContainer(Transferable.of("update names set name = concat(name, '!');"),
                            "/docker-entrypoint-initdb.d/a.sql")
                    .withCopyToContainer(Transferable.of("broken"), "/docker-entrypoint-initdb.d/.hidden.sql");
            db.start();
            assertThat(Sql.run(db.createConnection(""), """
                    select concat_ws(' ', hex(id), name, timestampdiff(minute, at, now()), @@global.wait_timeout,
                    @@global.sql_mode like '%STRICT%', convert_tz('2025-01-01 12:00', 'UTC', 'Europe/Berlin'))
                    from `position`, names""")).isEqualTo("89504E47 Zoë! 0 28800 1 2025-01-01 13:00:00");
        };
        assertThat(Simulator.seed(0).run(body).hash()).isEqualTo(Simulator.seed(0).run(body).hash());
        assertFallsBack("the client command [source /other.sql]", () -> mariaDb("select 1;\nsource /other.sql"));
        assertFallsBack("the client command [source other.sql]", () -> mariaDb("select 1; -- one\nsource other.sql"));
        assertFallsBack("the client command [system true]", () -> mariaDb("# first\nsystem true"));
    }

    @Test
    void mariaDbGetsItsAccountsSettingsAndScripts() throws IOException {
        Machine.require("mariadbd");
        Simulator.seed(0).run(_ -> {
            var db = mariaDb(
                    "DELIMITER //\ncreate procedure answer() begin select concat(database(), ';', @@max_connections); end//");
            db.start();
            assertEquals("my_shop;77", Sql.run(db.createConnection(""), "call answer()"));
            assertThatThrownBy(() -> Sql.run(db.createConnection(""), "create database other"))
                    .hasMessageContaining("Access denied");
            assertThatThrownBy(mariaDb("select 1; broken;")::start).isInstanceOf(ContainerLaunchException.class)
                    .hasStackTraceContaining("1.sql] failed");
        });
        assertFallsBack("the environment variable [MARIADB_MASTER_HOST]",
                () -> mariaDb("").withEnv("MARIADB_MASTER_HOST", "other"));
    }
}
