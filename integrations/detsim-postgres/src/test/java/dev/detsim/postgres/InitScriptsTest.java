package dev.detsim.postgres;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.postgres.server.Psql;
import dev.detsim.servers.common.Programs;
import dev.detsim.testcontainers.bridge.Recipe;
import dev.detsim.testcontainers.bridge.ServerUnavailable;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Init scripts run as the image's entry point runs them. */
class InitScriptsTest {
    private static void start(Sim sim, String name, boolean usesPsql, Map<String, String> scripts) throws Exception {
        var files = new TreeMap<String, byte[]>();
        scripts.forEach((file, text) -> files.put("/docker-entrypoint-initdb.d/" + file, text.getBytes(ISO_8859_1)));
        new ContainerImage(usesPsql).start(sim, name,
                new Recipe("postgres", "15", new TreeMap<>(Map.of("POSTGRES_PASSWORD", "test")), List.of(), files));
    }

    private static String query(String database, String sql) throws SQLException {
        try (var db = DriverManager.getConnection("jdbc:postgresql://db/" + database, "postgres", "test");
                var rows = db.createStatement().executeQuery(sql)) {
            return rows.next() ? rows.getString(1) : "";
        }
    }

    private static void requirePsql() throws Exception {
        assumeTrue(Psql.isInstalled() || Boolean.getBoolean("servers.required"), "the installation has no psql");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theServerRestartsAfterTheScriptsOfTheShellsOrder(boolean usesPsql) {
        SimBody body = sim -> {
            Thread.sleep(300_000);
            start(sim, "db", usesPsql, Map.of("create.sql", "create table t (id uuid, at timestamptz);", "Data.sql",
                    "insert into t values (gen_random_uuid(), now()); alter system set max_prepared_transactions = 10",
                    ".hidden.sql", "broken"));
            assertThat(query("postgres", """
                    select concat(current_setting('max_prepared_transactions'), ' ', now() - at between '0' and '80s')
                    from t""")).isEqualTo("10 t");
        };
        assertThat(Simulator.seed(0).run(body).hash()).isEqualTo(Simulator.seed(0).run(body).hash());
    }

    @Test
    void psqlGetsTheBytesAndRunsItsOwnCommands() throws Exception {
        requirePsql();
        String script = """
                select 'create database shop' where not exists (select from pg_database where datname = 'shop') \\gexec
                \\connect shop
                \\set count 3
                \\restrict key
                create table note as select '
                \\restrict text
                ' as body;
                set client_encoding = 'LATIN1';
                create table t (name text, n int default :count);
                copy t (name) from stdin;
                %s\\.
                """.formatted("Zoë\n".repeat(50_000));
        Simulator.seed(0).run(sim -> {
            start(sim, "db", true, Map.of("1.sql", script));
            assertThat(query("shop", "select concat(min(name), sum(n)) from t")).isEqualTo("Zoë150000");
            assertThat(query("shop", "select body from note")).isEqualTo("\n\\restrict text\n");
            assertThatThrownBy(() -> start(sim, "broken", true, Map.of("1.sql", "select 1;\nselect 1 / 0;")))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContainingAll("1.sql] failed", "line 2", "division by zero");
            assertThatThrownBy(
                    () -> start(sim, "ended", true, Map.of("1.sql", "select pg_terminate_backend(pg_backend_pid());")))
                    .isInstanceOf(SQLException.class).hasMessageContaining("terminating connection");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\! true", "\\i other.sql", "\\copy t from 'rows'", "select 1 \\g out", "\\set a `true`",
        "\\echo a \\i other.sql", "\\c host=other", "\\c db user other"})
    void aCommandThatNeedsTheContainerIsRefused(String script) {
        assertThatThrownBy(() -> PsqlSession.check(script)).isInstanceOf(UnsupportedFeature.class);
    }

    @Test
    void whatANodeCannotHonorFallsBack() {
        Simulator.seed(0).run(sim -> {
            assertThatThrownBy(() -> start(sim, "db", false, Map.of("1.sql", "select 'Zoë'")))
                    .isInstanceOf(ServerUnavailable.class).hasMessageContaining("is not UTF-8");
            assertThatThrownBy(() -> start(sim, "db", false, Map.of("1.sql", "select 1 \\gexec")))
                    .isInstanceOf(UnsupportedFeature.class);
            assertThatThrownBy(() -> start(sim, "db", true, Map.of("1.sql", "alter system set commit_delay = 5")))
                    .isInstanceOf(ServerUnavailable.class).hasMessageContaining("commit_delay");
            DriverManager.deregisterDriver(DriverManager.getDriver("jdbc:postgresql://db/"));
            assertThatThrownBy(() -> start(sim, "db", false, Map.of("1.sql", "select 1")))
                    .hasMessageContaining("need org.postgresql:postgresql");
        });
    }

    @Test
    void namesHaveTheOrderOfTheRealLocale(@TempDir Path directory) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/en_US")), "the package locales is not installed");
        var random = new Random(1);
        var seen = new HashSet<String>();
        String characters = "aAbBeéÉ019_-. +$";
        List<String> names = Stream.generate(() -> random.ints(1 + random.nextInt(4), 0, characters.length())
                .mapToObj(i -> characters.substring(i, i + 1)).collect(Collectors.joining("", "", ".sql")))
                .limit(3_000).filter(name -> seen.add(ShellOrder.letters(name))).toList();
        var sort = new ProcessBuilder("sh", "-c",
                "localedef -i en_US -f UTF-8 ./en_US.utf8 && LOCPATH=$PWD LC_ALL=en_US.utf8 sort")
                .directory(directory.toFile())
                .redirectInput(Files.write(directory.resolve("names"), names, UTF_8).toFile());
        assertThat(names.stream().sorted(ShellOrder.of("17", "en_US.utf8")).collect(Collectors.joining("\n", "", "\n")))
                .isEqualTo(Programs.output(sort.start()));
    }
}
