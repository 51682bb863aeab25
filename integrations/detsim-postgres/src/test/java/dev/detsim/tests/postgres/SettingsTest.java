package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
    private static Throwable failureOf(SimBody body) {
        return Simulator.seed(0).result(body).failure().orElseThrow();
    }

    @Simulation(seeds = 1, races = "off")
    void theConnectionLimitIsHonored(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db", Map.of("max_connections", "4"));
        for (int i = 0; i < 4; i++) {
            run(db.connect(), "select 1");
        }
        assertThatThrownBy(db::connect).hasMessageContaining("too many clients");
    }

    @Simulation(seeds = 1, races = "off")
    void alterSystemTakesEffectAtTheNextStart(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db");
        run(db, "alter system set max_connections = 200");
        db.node().restart();
        Thread.sleep(5000);
        assertThat(run(db, "show max_connections")).isEqualTo("200");
    }

    @Tag("slow")
    @Simulation(seeds = 1, races = "off")
    void aMigrationRunsWithTheSettingsAndTheLocale(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db", Map.of("locale", "C.UTF-8", "work_mem", "9MB"),
                empty -> run(empty, "create table t as select lower('Ä') || current_setting('work_mem') s"));
        assertThat(run(db, "select s from t")).isEqualTo("ä9MB");
    }

    @Tag("slow")
    @Simulation(seeds = 1, races = "off")
    void aLanguageIsHonoredOrRefused(Sim sim) throws Exception {
        var swedish = Map.of("locale", "sv_SE.UTF-8");
        if (run(Postgres.start(sim, "plain"), "select bool_or(collname = 'sv-x-icu') from pg_collation").equals("t")) {
            assertThat(run(Postgres.start(sim, "db", swedish),
                    "select string_agg(s, '' order by s) from unnest(array['ä', 'Z', 'a']) s")).isEqualTo("aZä");
        } else {
            assertThatThrownBy(() -> Postgres.start(sim, "db", swedish))
                    .hasMessageContaining("[sv_SE.UTF-8] needs a PostgreSQL that was built with ICU");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            autovacuum | on | [autovacuum=on], because the server's background processes do not run. Remove the setting
            Max-WAL-Senders | 2 | [max_wal_senders=2], because the server has no replication
            tcp_user_timeout | 5000 | because the simulated network lacks that option
            locale | de_DE.latin1 | the locale is [de_DE.latin1]: expected C, C.UTF-8 or a UTF-8 locale
            max_conections | 5 | unrecognized configuration parameter "max_conections"
            max_connections | many | invalid value for parameter "max_connections": "many"
            a b | 1 | the setting is [a b=1]: expected a name such as max_connections""")
    void aSettingThatCannotBeHonoredFailsTheRun(String name, String value, String message) {
        assertThat(failureOf(sim -> Postgres.start(sim, "db", Map.of(name, value)))).hasMessageContaining(message);
    }

    @Test
    void soDoesOneFromAStatement() {
        assertThat(failureOf(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, "alter system set autovacuum = on");
            db.node().restart();
            Thread.sleep(5000);
        })).hasMessageContainingAll("[autovacuum=on]", "Remove the ALTER SYSTEM statement");
        assertThat(failureOf(sim -> run(Postgres.start(sim, "db"), "set tcp_user_timeout = 5000")))
                .hasMessageContainingAll("tcp_user_timeout is not supported", "Use tcp_keepalives_idle");
    }
}
