package dev.detsim.tests.postgres;

import static dev.detsim.tests.postgres.Sql.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import io.r2dbc.postgresql.PostgresqlConnectionConfiguration;
import io.r2dbc.postgresql.PostgresqlConnectionFactory;
import java.util.concurrent.CountDownLatch;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;

/** Client libraries other than plain JDBC. The Spring Boot example covers Hibernate. */
@Tag("slow")
class ClientsTest {
    private static void migrate(Postgres db) {
        Flyway.configure().dataSource(db.jdbcUrl(), db.user(), db.password()).load().migrate();
    }

    @Simulation(seeds = 3, races = "off")
    void everySeedStartsWithTheResultOfTheMigration(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db", ClientsTest::migrate);

        assertThat(run(db, "insert into orders default values returning id")).isEqualTo("2");
        assertThat(run(db, "select string_agg(h::text, ',') from flyway_schema_history h")).contains("first order");
    }

    @Simulation(seeds = 3, races = "off")
    void twoReplicasMigrateAtTheSameTime(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        var done = new CountDownLatch(2);
        sim.nodes("app", 2).forEach(app -> app.main(() -> {
            migrate(db);
            done.countDown();
        }).start());
        done.await();

        assertThat(run(db, "select count(*) from orders")).isEqualTo("1");
    }

    @Simulation(seeds = 3, races = "off")
    void r2dbcRunsAQuery(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        var factory = new PostgresqlConnectionFactory(
                PostgresqlConnectionConfiguration.builder().host(db.node().name()).port(db.port())
                        .database(db.database()).username(db.user()).password(db.password()).build());

        var answer = factory.create()
                .flatMapMany(connection -> connection.createStatement("select $1 + 1").bind(0, 41).execute())
                .flatMap(result -> result.map(row -> String.valueOf(row.get(0)))).blockLast();

        assertThat(answer).isEqualTo("42");
    }
}
