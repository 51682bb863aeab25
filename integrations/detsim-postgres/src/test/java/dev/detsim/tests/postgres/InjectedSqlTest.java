package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.postgres.Postgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.PSQLException;

/** An injected {@code SQL_ERROR} has the exception and the consequences of a real error. In each test, the real one comes second. */
@Tag("slow")
class InjectedSqlTest {
    private static final String MAIN = InjectedSql.class.getName();
    private static final String DRIVERS = PSQLException.class.getName();

    private interface Body<T> {
        List<T> run(Postgres db) throws Exception;
    }

    private interface Write {
        String run(Connection connection, int number);
    }

    /** Returns what a body returns in a run in which one call of a method fails. The test's own verdict does not count in such a run. */
    private static <T> List<T> injecting(int call, String method, Body<T> body) {
        var plan = RunPlan.of(0);
        var settings = plan.settings().with(PlanSettings.Option.MAIN, MAIN).with(PlanSettings.Option.ERROR,
                "jdbc " + call + " in " + MAIN + "." + method + " with SQL_ERROR once");
        var results = new ArrayList<T>();
        assertThat(Worlds.run(RunOptions.of(plan.with(settings)), sim -> {
            Postgres db = Postgres.start(sim, "db");
            Sql.run(db, "create table t (n int check (n >= 0)); create table late (n int unique initially deferred)");
            results.addAll(body.run(db));
        }).failure()).isEmpty();
        return results;
    }

    private static String transaction(Postgres db, Write write, int number, boolean hasSavepoint) throws SQLException {
        Sql.run(db, "delete from t");
        try (var connection = db.connect()) {
            connection.setAutoCommit(false);
            Sql.run(connection, "insert into t values (0)");
            List<Savepoint> savepoints = hasSavepoint ? List.of(connection.setSavepoint()) : List.of();
            return write.run(connection, number) + " " + InjectedSql.goOn(connection, savepoints);
        }
    }

    private static List<String> transactions(Postgres db, Write write, boolean hasSavepoint) throws SQLException {
        return List.of(transaction(db, write, 1, hasSavepoint), transaction(db, write, -1, hasSavepoint));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"false | [25P02, 0]", "true | [2]"})
    void aFailedStatementAbortsItsTransactionUpToASavepoint(boolean hasSavepoint, String later) {
        assertThat(injecting(1, "insert", db -> transactions(db, InjectedSql::insert, hasSavepoint))).hasSize(2)
                .containsOnly(DRIVERS + " " + later);
    }

    @Test
    void aFailedBatchHasACountForEachRow() {
        assertThat(injecting(2, "insertAll", db -> transactions(db, InjectedSql::insertAll, false))).hasSize(2)
                .containsOnly("java.sql.BatchUpdateException[-3, -3, -3]" + DRIVERS + " [25P02, 0]");
    }

    private static String commit(Postgres db, String insert) throws SQLException {
        try (var connection = db.connect()) {
            connection.setAutoCommit(false);
            Sql.run(connection, insert);
            return InjectedSql.commit((PgConnection) connection) + " "
                    + Sql.run(connection, "select count(*) from late");
        }
    }

    @Test
    void aFailedCommitOfTheDriversOwnClassHasRolledBack() {
        assertThat(injecting(1, "commit", db -> List.of(commit(db, "insert into late values (1)"),
                commit(db, "insert into late values (2), (2)")))).hasSize(2).containsOnly(DRIVERS + " 0");
    }

    private static PGSimpleDataSource source(Postgres db, String user) {
        var source = new PGSimpleDataSource();
        source.setUrl(db.jdbcUrl());
        source.setUser(user);
        source.setPassword(db.password());
        return source;
    }

    @Test
    void aDriverRefusesAConnectionWithItsOwnException() {
        assertThat(injecting(1, "connect", db -> List.of(InjectedSql.connect(source(db, db.user())),
                InjectedSql.connect(source(db, "unknown"))))).hasSize(2).containsOnly(DRIVERS);
    }

    @Test
    void aPoolThatIsDeclaredByItsClassRefusesOneAsAfterItsTimeout() {
        assertThat(injecting(1, "borrow", db -> {
            try (var pool = new HikariDataSource()) {
                pool.setDataSource(source(db, db.user()));
                pool.setMaximumPoolSize(1);
                String injected = InjectedSql.borrow(pool);
                try (var _ = pool.getConnection()) {
                    return List.of(injected, InjectedSql.borrow(pool));
                }
            }
        })).hasSize(2).containsOnly("java.sql.SQLTransientConnectionException");
    }
}
