package dev.detsim.tests.postgres;

import java.sql.SQLException;
import javax.sql.DataSource;

/** The main code of {@link TableEffectsTest}. The broken methods have their bugs on purpose. */
@SuppressWarnings("CatchAndPrintStackTrace")
record TablePrograms(DataSource database) {
    private void run(String... statements) throws SQLException {
        try (var connection = database.getConnection(); var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            for (String sql : statements) {
                statement.execute(sql);
            }
            connection.commit();
        }
    }

    void transfersInTwoSteps() throws SQLException {
        run("update account set balance = balance - 5 where id = 1");
        run("update account set balance = balance + 5 where id = 2");
    }

    void transfers() throws SQLException {
        run("update account set balance = balance - 5 where id = 1",
                "update account set balance = balance + 5 where id = 2");
    }

    /** The table {@code event} stands for a broker. No test runs the relay that would send a remaining row. */
    void keepsTheRow() throws SQLException {
        run("update account set balance = 0", "insert into outbox values (1)");
        run("insert into event values (1)");
        run("delete from outbox");
    }

    void deletesTheRowAnyway() throws SQLException {
        run("update account set balance = 0", "insert into outbox values (1)");
        try {
            run("insert into event values (1)");
        } catch (SQLException e) {
            e.printStackTrace();
        }
        run("delete from outbox");
    }

    void retries(String sql) throws SQLException {
        try {
            run(sql);
        } catch (SQLException e) {
            run(sql);
        }
    }
}
