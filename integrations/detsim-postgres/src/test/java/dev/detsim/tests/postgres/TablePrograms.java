package dev.detsim.tests.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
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

    /** Broken: after a failed query, the commit rolls the insert back, and reports no error. */
    void commitsAfterAFailedQuery(Statement statement) throws SQLException {
        statement.execute("begin; insert into event values (1)");
        try {
            statement.execute("select 1");
        } catch (SQLException e) {
            System.setProperty("discount", "0");
        }
        statement.execute("commit");
    }

    boolean returnsToASavepoint(Statement statement) throws SQLException {
        statement.execute("begin; insert into event values (1); savepoint optional");
        boolean hasDiscount;
        try {
            hasDiscount = statement.execute("select 1");
        } catch (SQLException e) {
            statement.execute("rollback to optional");
            hasDiscount = false;
        }
        statement.execute("commit");
        return hasDiscount;
    }

    /** The insert fails if the query has lost the connection, and the caller then gets that exception. */
    void insertsAfterAFailedQuery(Statement statement) throws SQLException {
        try {
            statement.execute("select 1");
        } catch (SQLException e) {
            e.printStackTrace();
        }
        statement.execute("insert into event values (1)");
    }

    boolean reportsTheLaterError(Statement statement) {
        try {
            insertsAfterAFailedQuery(statement);
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    /** Broken. Its own exception comes in every run. */
    void hidesItsError(Statement statement) {
        try {
            statement.execute("insert into event values (1)");
        } catch (SQLException e) {
            e.printStackTrace();
        }
        try {
            System.out.println(Integer.parseInt("none"));
        } catch (NumberFormatException e) {
            System.setProperty("limit", "0");
        }
    }

    /** Broken. After a lost connection, only its next call throws. */
    void hidesTheErrorOfOneCall(Connection connection, String table) throws SQLException {
        Statement statement = connection.createStatement();
        try {
            statement.executeUpdate("insert into " + table + " values (1)");
        } catch (SQLException e) {
            e.printStackTrace();
        }
    }

    void retries(String sql) throws SQLException {
        try {
            run(sql);
        } catch (SQLException e) {
            run(sql);
        }
    }
}
