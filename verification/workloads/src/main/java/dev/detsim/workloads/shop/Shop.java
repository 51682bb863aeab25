package dev.detsim.workloads.shop;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A service with Tomcat, Jackson, HikariCP, a transactional proxy and H2 in memory. */
@SpringBootApplication
public class Shop {
    /** Starts the service, and returns what stops it. */
    public static AutoCloseable start(String address, int port) {
        return SpringApplication.run(Shop.class, "--server.address=" + address, "--server.port=" + port,
                "--server.shutdown=immediate", "--spring.main.banner-mode=off", "--logging.level.root=WARN",
                "--spring.main.register-shutdown-hook=false", "--spring.datasource.url=jdbc:h2:mem:shop",
                "--spring.datasource.hikari.maximum-pool-size=4");
    }

    /** The body of a request. */
    public record Order(int amount) {
    }

    /** Stores orders, and reads them back. */
    @RestController
    public static class Orders {
        private final JdbcTemplate jdbc;

        Orders(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
            jdbc.execute("create table orders (id varchar(64) primary key, amount int not null)");
            jdbc.execute("create table outbox (id varchar(64) primary key)");
        }

        /** Stores an order. */
        @Transactional
        @PostMapping("/orders/{id}")
        public String place(@PathVariable("id") String id, @RequestBody Order order) {
            jdbc.update("insert into orders values (?, ?)", id, order.amount());
            jdbc.update("insert into outbox values (?)", id);
            return id;
        }

        /** Returns an order. */
        @Transactional(readOnly = true)
        @GetMapping("/orders/{id}")
        public Map<String, Object> find(@PathVariable("id") String id) {
            return jdbc.queryForMap("select * from orders where id = ?", id);
        }
    }
}
