package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.postgres.Postgres;
import dev.detsim.postgres.PostgresException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorsTest {
    private static Throwable failureOf(SimBody body) {
        return Simulator.seed(0).result(body).failure().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            create database second | drop database second | such as DROP DATABASE, is not supported. Drop a schema instead
            select 1 | select pg_reload_conf() | Change settings with SET
            select 1 | copy (select 1) to program 'true' | COPY with PROGRAM
            create extension "uuid-ossp" | select uuid_generate_v1() | Use version 4""")
    void whatCannotBeControlledFailsTheRun(String setUp, String statement, String message) {
        assertThat(failureOf(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, setUp);
            Sql.state(db.connect(), statement);
        })).cause().isInstanceOf(PostgresException.class).hasMessageContaining(message);
    }

    @Test
    void diskFaultsAndPowerFailuresGetAWarning() {
        assertThat(Simulator.seed(0).run(sim -> Postgres.start(sim, "db").node().quota(1_000_000).powerOff()).counters()
                .toString()).contains("a power failure loses no more", "disk have no effect");
        assertThat(Simulator.seed(0).run(sim -> Postgres.start(sim, "db").node().kill()).counters().toString())
                .doesNotContain("are real");
    }

    @Test
    void aFailingMigrationFailsTheRun() {
        assertThat(failureOf(sim -> Postgres.start(sim, "db", db -> run(db, "drop table missing"))))
                .isInstanceOf(PostgresException.class)
                .hasMessageContainingAll("the migration failed", "table \"missing\" does not exist");
    }

    @Test
    void aMigrationMustNotCaptureVariables() {
        assertThat(failureOf(sim -> Postgres.start(sim, "db", db -> run(db, "select " + sim.seed()))))
                .hasMessageContainingAll("captures variables", "expected a static method");
    }

    @Test
    void aBackendThatDiesIsReportedWithTheLog() {
        assertThat(failureOf(sim -> {
            sim.allowUncaught(Throwable.class);
            var connection = Postgres.start(sim, "db").connect();
            // This file starts with the real process ID of the backend that reads it.
            long backend =
                    Long.parseLong(run(connection, "select split_part(pg_read_file('/proc/self/stat'), ' ', 1)"));
            Detsim.escape("kill the backend", () -> ProcessHandle.of(backend).orElseThrow().destroyForcibly());
            Sql.state(connection, "select 1");
        })).cause().hasMessageContainingAll("has died outside the simulation's control", "database system is ready");
    }

    @Test
    void aFailedRunLeavesNoProcessAndNoDirectory() {
        long[] backend = new long[1];
        Path[] directory = new Path[1];
        assertThat(failureOf(sim -> {
            var connection = Postgres.start(sim, "db").connect();
            backend[0] = Long.parseLong(run(connection, "select split_part(pg_read_file('/proc/self/stat'), ' ', 1)"));
            directory[0] = Detsim.escape("find the directory", () -> Servers.directoryOf(backend[0]));
            sim.always("a failure that skips finally blocks", () -> false);
            Thread.sleep(1);
        })).hasMessageContaining("skips finally blocks");

        assertThat(List.of(directory[0], Path.of("/proc/" + backend[0]))).noneMatch(Files::exists);
    }
}
