package dev.detsim.programs;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A table of SQLite, whose C code writes each change into its log first. */
public final class SqliteProgram implements Store {
    private final List<String> settings;

    /** With settings that lose nothing. */
    public SqliteProgram() {
        this("journal_mode=WAL", "synchronous=FULL");
    }

    /** With these pragmas. */
    SqliteProgram(String... settings) {
        this.settings = List.of(settings);
    }

    @Override
    public Numbers open(Path directory) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("numbers.db"));
        try (Statement statement = connection.createStatement()) {
            for (String setting : settings) {
                statement.execute("pragma " + setting);
            }
            statement.execute("create table if not exists numbers(number integer primary key, text varchar not null)");
        }
        return new Table(connection);
    }

    /** A row for each number. */
    private record Table(Connection connection) implements Numbers {
        @Override
        public void add(long number) throws SQLException {
            try (PreparedStatement insert = connection.prepareStatement("insert into numbers values (?, ?)")) {
                insert.setLong(1, number);
                insert.setString(2, "x".repeat((int) number * 10));
                insert.executeUpdate();
            }
        }

        @Override
        public void removeFirst() throws SQLException {
            try (Statement delete = connection.createStatement()) {
                delete.executeUpdate("delete from numbers where number = (select min(number) from numbers)");
            }
        }

        @Override
        public List<Long> all() throws SQLException {
            List<Long> numbers = new ArrayList<>();
            try (Statement select = connection.createStatement();
                    ResultSet rows = select.executeQuery("select number from numbers order by number")) {
                while (rows.next()) {
                    numbers.add(rows.getLong(1));
                }
            }
            return numbers;
        }

        @Override
        public void close() {
            try {
                connection.close();
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
