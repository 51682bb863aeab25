package dev.detsim.programs;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;

/** An embedded HSQLDB with cached tables and several versions of each row. */
public final class HsqldbProgram implements Program {
    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty()) {
            String url =
                    "jdbc:hsqldb:file:" + disk.file("bank") + ";hsqldb.tx=mvlocks;hsqldb.default_table_type=cached";
            String balances = Bank.book(url, seed);
            try (Connection connection = DriverManager.getConnection(url);
                    Statement statement = connection.createStatement()) {
                statement.execute("shutdown compact");
            }
            return balances;
        }
    }
}
