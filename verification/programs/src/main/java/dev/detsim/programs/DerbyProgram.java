package dev.detsim.programs;

import java.sql.DriverManager;
import java.sql.SQLException;

/** An embedded Derby whose tables are files. */
public final class DerbyProgram implements Program {
    /** Derby says by an exception that a database has been shut down. */
    private static final String SHUT_DOWN = "08006";

    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty()) {
            System.setProperty("derby.stream.error.file", disk.file("derby.log").toString());
            String url = "jdbc:derby:" + disk.file("bank");
            DriverManager.getConnection(url + ";create=true").close();
            return Bank.book(url, seed) + " " + end(url);
        }
    }

    private static String end(String url) throws SQLException {
        try {
            DriverManager.getConnection(url + ";shutdown=true").close();
            return "still there";
        } catch (SQLException e) {
            if (SHUT_DOWN.equals(e.getSQLState())) {
                return "shut down";
            }
            throw e;
        }
    }
}
