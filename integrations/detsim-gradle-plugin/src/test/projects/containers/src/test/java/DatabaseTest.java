import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.testcontainers.postgresql.PostgreSQLContainer;

class DatabaseTest {
    @Test
    void connects() throws SQLException {
        try (var db = new PostgreSQLContainer("postgres:17")) {
            db.start();
            try (var connection = db.createConnection("")) {
                assertTrue(connection.isValid(5));
            }
        }
    }
}
