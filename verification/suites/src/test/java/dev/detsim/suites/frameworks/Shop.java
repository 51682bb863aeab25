package dev.detsim.suites.frameworks;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;

/** An application of Spring's with a job, a database and a server. */
@Configuration
@EnableScheduling
class Shop {
    /** What runs again and again. */
    static final class Reminder {
        final CountDownLatch runs = new CountDownLatch(3);

        @Scheduled(fixedRate = 200)
        void remind() {
            runs.countDown();
        }
    }

    @Bean
    Reminder reminder() {
        return new Reminder();
    }

    @Bean
    DataSource data() {
        return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
    }

    @Bean
    PlatformTransactionManager transactions(DataSource data) {
        return new DataSourceTransactionManager(data);
    }

    @Bean
    JdbcTemplate orders(DataSource data) {
        var orders = new JdbcTemplate(data);
        orders.execute("create table orders (id int)");
        return orders;
    }

    @Bean(destroyMethod = "")
    HttpServer server() throws IOException {
        var server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", exchange -> {
            var answer = "open".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return server;
    }
}
