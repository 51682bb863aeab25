package dev.detsim.suites.frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.transaction.annotation.Transactional;

/** Ordinary tests that share a context of Spring's. One of them fails. */
@SpringJUnitConfig(Shop.class)
@TestMethodOrder(MethodOrderer.MethodName.class)
class WithSpring {
    private static final String COUNT = "select count(*) from orders";
    private static Shop.Reminder dirty;
    @Autowired
    private Shop.Reminder reminder;
    @Autowired
    private JdbcTemplate orders;

    @Test
    void a1JobsRun() throws InterruptedException {
        assertTrue(reminder.runs.await(5, TimeUnit.SECONDS));
    }

    @Test
    @Transactional
    void a2ChangesAreSeen() {
        orders.update("insert into orders values (1)");
        assertEquals(1, orders.queryForObject(COUNT, Integer.class));
    }

    @Test
    void a3ChangesAreRolledBack() {
        assertEquals(0, orders.queryForObject(COUNT, Integer.class));
    }

    @Test
    void a4ServersAnswer(@Autowired HttpServer server) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://localhost:" + server.getAddress().getPort())).build();
        try (var client = HttpClient.newHttpClient()) {
            assertEquals("open", client.send(request, HttpResponse.BodyHandlers.ofString()).body());
        }
    }

    @Test
    void a5Fails() {
        assertEquals(1, orders.queryForObject(COUNT, Integer.class));
    }

    @Test
    @DirtiesContext
    void b1LeavesTheContextDirty() {
        dirty = reminder;
    }

    @Test
    void b2HasAnother() {
        assertNotSame(dirty, reminder);
    }

    /** Has the same context. */
    @Nested
    class Inner {
        @Test
        void sharesIt(@Autowired Shop.Reminder own) {
            assertSame(reminder, own);
        }
    }
}
