package dev.detsim.programs.orders;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The orders that a machine knows: a table in a file of its own, behind a pool of connections. */
final class OrderTable implements AutoCloseable {
    private static final int CONNECTIONS = 4;
    private final HikariDataSource pool;

    OrderTable(Path directory) throws SQLException {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:h2:" + directory.resolve("orders").toAbsolutePath() + ";DB_CLOSE_ON_EXIT=FALSE");
        config.setMaximumPoolSize(CONNECTIONS);
        pool = new HikariDataSource(config);
        try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("create table if not exists orders("
                    + "id varchar primary key, item varchar not null, shipped boolean not null)");
        }
    }

    /** Adds an order. What is on its way stays so. */
    void add(Order order) throws SQLException {
        try (Connection connection = pool.getConnection();
                PreparedStatement merge = connection.prepareStatement("merge into orders as o "
                        + "using (values (?, ?, ?)) as n(id, item, shipped) on o.id = n.id "
                        + "when matched then update set shipped = o.shipped or n.shipped "
                        + "when not matched then insert values (n.id, n.item, n.shipped)")) {
            merge.setString(1, order.id());
            merge.setString(2, order.item());
            merge.setBoolean(3, order.shipped());
            merge.executeUpdate();
        }
    }

    List<Order> all() throws SQLException {
        List<Order> orders = new ArrayList<>();
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("select id, item, shipped from orders order by id")) {
            while (rows.next()) {
                orders.add(new Order(rows.getString(1), rows.getString(2), rows.getBoolean(3)));
            }
        }
        return orders;
    }

    @Override
    public void close() {
        pool.close();
    }
}
