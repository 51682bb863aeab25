package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.postgres.Postgres;
import dev.detsim.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server must not change the real machine's files, even in a directory where its user may write. */
@Tag("slow")
class RealFilesTest {
    private final Path directory;

    RealFilesTest(@TempDir Path directory) throws IOException {
        this.directory = Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxrwxrwx"));
    }

    /** The data directory is two levels below the directory for temporary files. */
    @ParameterizedTest
    @ValueSource(strings = {"copy (select 1) to 'ABSOLUTE/rows'", "select lo_export(7, 'ABSOLUTE/object')",
        "select lo_export(7, '../../NAME/object')", "create tablespace other location 'ABSOLUTE'"})
    void aStatementThatWouldChangeOneFailsTheRun(String template) {
        var statement = template.replace("NAME", directory.getFileName().toString()).replace("ABSOLUTE",
                directory.toString());

        var result = Simulator.seed(0).result(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, "select lo_create(7)");
            Sql.state(db.connect(), statement);
        });

        assertThat(result.failure().orElseThrow()).cause().isInstanceOf(PostgresException.class)
                .hasMessageContainingAll("changing the real file [", directory.getFileName().toString(), "TO STDOUT");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aSettingThatWouldWriteOneFailsTheRestart() {
        var result = Simulator.seed(0).result(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, "alter system set external_pid_file = '" + directory.resolve("pid") + "'");
            db.node().restart();
            sim.eventually("the restart", Duration.ofMinutes(1), () -> acceptsConnections(db));
        });

        assertThat(result.failure().orElseThrow()).cause().isInstanceOf(PostgresException.class)
                .hasMessageContaining("[external_pid_file=");
        assertThat(directory).isEmptyDirectory();
    }

    /** The start does not check an edited {@code postgresql.conf}, so the library itself must stop the postmaster. */
    @Test
    void aSettingCannotWriteOneAfterARestart() {
        var file = directory.resolve("pid");

        Simulator.seed(0).run(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, "select lo_from_bytea(7, pg_read_binary_file('postgresql.conf') || $$external_pid_file = '" + file
                    + "'$$)");
            run(db, "select lo_export(7, 'postgresql.conf')");
            db.node().restart();
            sim.eventually("the restart", Duration.ofMinutes(1), () -> acceptsConnections(db));
            assertThat(run(db, "show external_pid_file")).isEqualTo(file.toString());
            assertThat(run(db, "select pg_stat_file('" + file + "', true) is null")).isEqualTo("t");
        });
    }

    private static boolean acceptsConnections(Postgres db) {
        try {
            return run(db, "select 1").equals("1");
        } catch (SQLException e) {
            return false;
        }
    }

    @Test
    void theServerStillReadsThemAndChangesItsOwn() throws IOException {
        var rows = Files.writeString(directory.resolve("rows"), "7\n");

        Simulator.seed(0).run(sim -> {
            var db = Postgres.start(sim, "db");
            run(db, "create table t (n int)");
            run(db, "copy t from '" + rows + "'");
            run(db, "copy t to '/dev/null'");
            run(db, "select lo_from_bytea(7, 'text')");
            run(db, "select lo_export(7, 'object')");
            assertThat(run(db, "select pg_read_file('object') || n from t")).isEqualTo("text7");
        });
    }
}
