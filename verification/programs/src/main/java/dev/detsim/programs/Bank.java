package dev.detsim.programs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;
import java.util.StringJoiner;

/** Transfers between the accounts of a database, by several threads at once. */
final class Bank {
    private static final int ACCOUNTS = 4;
    private static final int TELLERS = 2;

    private Bank() {
    }

    /** The balances at the end, of the database at this address. */
    static String book(String url, long seed) throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create table account(id int primary key, balance bigint not null)");
            for (int i = 0; i < ACCOUNTS; i++) {
                statement.execute("insert into account values (" + i + ", 100)");
            }
            Crew.all(TELLERS, teller -> transfers(url, new Random(seed * TELLERS + teller)));
            return balances(statement);
        }
    }

    private static int transfers(String url, Random random) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            for (int i = 0; i < 3; i++) {
                int from = random.nextInt(ACCOUNTS - 1);
                transfer(connection, from, from + 1 + random.nextInt(ACCOUNTS - 1 - from), random.nextInt(50));
                connection.commit();
            }
        }
        return TELLERS;
    }

    /** From the lower number to the higher, so that no two transactions wait for each other. */
    private static void transfer(Connection connection, int from, int to, int amount) throws SQLException {
        try (PreparedStatement add =
                connection.prepareStatement("update account set balance = balance + ? where id = ?")) {
            add(add, from, -amount);
            add(add, to, amount);
        }
    }

    private static void add(PreparedStatement add, int account, int amount) throws SQLException {
        add.setInt(1, amount);
        add.setInt(2, account);
        add.executeUpdate();
    }

    private static String balances(Statement statement) throws SQLException {
        StringJoiner balances = new StringJoiner(" ");
        try (ResultSet rows = statement.executeQuery("select id, balance from account order by id")) {
            while (rows.next()) {
                balances.add(rows.getInt(1) + ":" + rows.getLong(2));
            }
        }
        return balances.toString();
    }
}
