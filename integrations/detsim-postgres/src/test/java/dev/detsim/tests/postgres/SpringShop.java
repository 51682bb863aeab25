package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.postgres.Postgres;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.transaction.TransactionAutoConfiguration;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** A Spring Boot application whose customers buy from one stock, through a connection pool, while PostgreSQL is killed. */
@ImportAutoConfiguration({DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
    JdbcTemplateAutoConfiguration.class, TransactionAutoConfiguration.class})
class SpringShop {
    private final JdbcTemplate jdbc;

    SpringShop(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    @Transactional
    void sell() {
        jdbc.update("update stock set items = items - 1");
        jdbc.update("insert into sale default values");
    }

    static void simulate(Sim sim) throws Exception {
        var db = Postgres.start(sim, "db");
        Sql.run(db, "create table stock as select 100 items; create table sale (id serial)");
        try (var context = SpringApplication.run(SpringShop.class, "--spring.main.banner-mode=off",
                "--spring.datasource.url=" + db.jdbcUrl(), "--spring.datasource.username=" + db.user(),
                "--spring.datasource.password=" + db.password(), "--spring.datasource.hikari.maximum-pool-size=2");
                var customers = Executors.newCachedThreadPool()) {
            sim.faults(Faults.swarm().only(FaultKind.KILL).pace(Duration.ofSeconds(1), Duration.ofSeconds(1)),
                    List.of(db.node()));
            for (int i = 0; i < 3; i++) {
                customers.execute(() -> buy(context.getBean(SpringShop.class)));
            }
            Thread.sleep(3_000);
            sim.heal();
            Thread.sleep(10_000);
        }
        assertThat(Sql.run(db, "select items + (select count(*) from sale) from stock where items < 100"))
                .isEqualTo("100");
    }

    private static void buy(SpringShop shop) {
        for (int i = 0; i < 10; i++) {
            try {
                shop.sell();
            } catch (NestedRuntimeException outage) {
                // The customer does without this item.
            }
            LockSupport.parkNanos(400_000_000);
        }
    }
}
