package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import dev.detsim.tests.jvm.ErrorSearch;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** The comparison of side effects, with a real database. */
@Tag("slow")
class TableEffectsTest {
    @Test
    void onlyTheBrokenProgramsHaveFindings() {
        var reports = ErrorSearch.reports(Samples.class, TablePrograms.class);

        assertThat(reports.remove("transfersInTwoSteps")).contains("half done")
                .containsPattern("update account +2 +1 ");
        assertThat(reports.remove("deletesTheRowAnyway")).containsPattern("insert into event +1 +0 ");
        assertThat(reports.remove("insertsAgain")).contains("done twice").containsPattern("insert into event +1 +2 ");
        assertThat(reports)
                .isEqualTo(Map.of("transfers", "", "keepsTheRow", "", "setsAgain", "", "insertsWithAKey", "",
                        "upsertsAtLength", ""));
    }

    @Test
    void aHiddenErrorIsAFindingUnlessItsCallReportsALaterOne() {
        var reports = ErrorSearch.reports(HiddenErrors.class, TablePrograms.class);

        for (String broken : List.of("commitsAfterAFailedQuery", "hidesItsError", "onlyTheNextCallThrows")) {
            assertThat(reports.remove(broken)).as(broken).contains("the caller gets no error");
        }
        assertThat(reports).isEqualTo(Map.of("throwsLater", "", "throwsLaterIntoAHandler", "", "returnsFalse", "",
                "returnsToASavepoint", ""));
    }

    static final class HiddenErrors {
        private static Statement statement(TablePrograms service) throws SQLException {
            return service.database().getConnection().createStatement();
        }

        @Simulation
        void commitsAfterAFailedQuery(Sim sim) throws Exception {
            var service = Samples.service(sim);
            service.commitsAfterAFailedQuery(statement(service));
        }

        @Simulation
        void returnsToASavepoint(Sim sim) throws Exception {
            var service = Samples.service(sim);
            service.returnsToASavepoint(statement(service));
        }

        @Simulation
        void hidesItsError(Sim sim) throws Exception {
            var service = Samples.service(sim);
            service.hidesItsError(statement(service));
        }

        @Simulation
        void onlyTheNextCallThrows(Sim sim) throws Exception {
            var service = Samples.service(sim);
            var connection = service.database().getConnection();
            for (String table : List.of("event", "outbox")) {
                service.hidesTheErrorOfOneCall(connection, table);
            }
        }

        @Simulation
        void throwsLater(Sim sim) throws Exception {
            var service = Samples.service(sim);
            service.insertsAfterAFailedQuery(statement(service));
        }

        @Simulation
        void throwsLaterIntoAHandler(Sim sim) throws Exception {
            var service = Samples.service(sim);
            var statement = statement(service);
            try {
                service.insertsAfterAFailedQuery(statement);
            } catch (SQLException e) {
                System.out.println("not placed");
            }
        }

        @Simulation
        void returnsFalse(Sim sim) throws Exception {
            var service = Samples.service(sim);
            System.out.println(service.reportsTheLaterError(statement(service)));
        }
    }

    static final class Samples {
        private static TablePrograms service(Sim sim) throws Exception {
            return new TablePrograms(database(sim));
        }

        private static PGSimpleDataSource database(Sim sim) throws Exception {
            Postgres db = Postgres.start(sim, "db");
            Sql.run(db, "create table account as select id, 0 balance from generate_series(1, 2) id;"
                    + " create table outbox (id int primary key); create table event (id int)");
            var source = new PGSimpleDataSource();
            source.setUrl(db.jdbcUrl());
            source.setUser(db.user());
            source.setPassword(db.password());
            return source;
        }

        @Simulation
        void transfersInTwoSteps(Sim sim) throws Exception {
            service(sim).transfersInTwoSteps();
        }

        @Simulation
        void transfers(Sim sim) throws Exception {
            service(sim).transfers();
        }

        @Simulation
        void keepsTheRow(Sim sim) throws Exception {
            service(sim).keepsTheRow();
        }

        @Simulation
        void deletesTheRowAnyway(Sim sim) throws Exception {
            service(sim).deletesTheRowAnyway();
        }

        @Simulation
        void insertsAgain(Sim sim) throws Exception {
            service(sim).retries("insert into event values (1)");
        }

        @Simulation
        void setsAgain(Sim sim) throws Exception {
            service(sim).retries("update account set balance = 5");
        }

        /** A report shows only the beginning of this statement. */
        @Simulation
        void upsertsAtLength(Sim sim) throws Exception {
            var source = database(sim);
            // The server can stop reading a long statement. Without a timeout, the call would never return.
            source.setSocketTimeout(30);
            new TablePrograms(source).retries(
                    "insert into outbox values (1" + " + 0".repeat(600) + ") on conflict (id) do update set id = 1");
        }

        @Simulation
        void insertsWithAKey(Sim sim) throws Exception {
            service(sim).retries("insert into outbox values (1) on conflict do nothing");
        }
    }
}
