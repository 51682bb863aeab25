package dev.detsim.tests.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Sim;
import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.junit.Simulation;
import dev.detsim.postgres.Postgres;
import dev.detsim.postgres.events.PostgresEffects;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;

/** Compares the decoded side effects of random transactions with what a trigger of the real server has committed. */
@Tag("slow")
class CommittedWritesTest {
    private static final int PROXY_PORT = 6000;
    private static final List<String> STATEMENTS = List.of("insert into t values (?, 0)",
            "insert into t values (?, 0) on conflict do nothing", "INSERT INTO \"t\" VALUES (?, 0) RETURNING id",
            "update t set n = n + 1 where id <= ?", "/* delete from u */ delete from t where id = ?",
            "with gone as (delete from t where id > ? returning id) select id from gone",
            "with gone as (delete from t where id = ? returning id) insert into deferred select id from gone",
            "-- delete from u\nupdate only t a set n = 0 where id < ? returning id",
            "select 'update u set' from t where id = ? for update", "insert into deferred values (?), (1)");

    private final List<SideEffect> effects = new ArrayList<>();
    private final ByteArrayOutputStream start = new ByteArrayOutputStream();
    private Optional<EffectDecoder> decoder = Optional.empty();

    @Simulation(seeds = 5, races = "off")
    void theDecoderCountsWhatTheServerCommits(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        try (var connection = db.connect()) {
            connection.createStatement().execute(
                    """
                            create table t (id int primary key, n int);
                            create table deferred (id int unique deferrable initially deferred);
                            create table audit (kind text);
                            create function note() returns trigger language plpgsql as $$ begin
                              insert into audit values (case tg_op when 'INSERT' then 'insert into ' when 'UPDATE' then 'update '
                                else 'delete from ' end || tg_table_name);
                              return null; end $$;
                            create trigger a after insert or update or delete on t for each row execute function note();
                            create trigger b after insert on deferred for each row execute function note()""");
        }
        try (var connection = connectThroughProxy(db)) {
            var random = new Random(sim.seed());
            for (int i = 0; i < 150; i++) {
                step(connection, random);
            }
        }

        var counts = new TreeMap<String, Integer>();
        effects.removeIf(effect -> effect.type() == SideEffect.Type.SILENT_ROLLBACK);
        effects.forEach(effect -> counts.merge(effect.kind(), effect.count(), Integer::sum));
        assertThat(counts).hasSizeGreaterThan(2)
                .hasToString(Sql.run(db, "select '{' || string_agg(kind || '=' || n, ', '"
                        + " order by kind) || '}' from (select kind, count(*) n from audit group by kind) counts"));
    }

    @Simulation(seeds = 1, races = "off")
    void statementsAreClassified(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        try (var connection = connectThroughProxy(db)) {
            for (String sql : List.of("create table t (id int primary key, n int, version int)",
                    "insert into t values (1, 0, 0)",
                    "insert into t values (1, 0, 0) on conflict (id) do update set n = 1",
                    "update t set n = 2, version = version + 1 where version = 0", "update t set version = version + 1",
                    "update t a set n = (a.n - 1)", "select now()",
                    "select count(*) from t", "do 'begin end'", "create function f() returns int return 1",
                    "select f()")) {
                Sql.run(connection, sql);
            }
        }
        assertThat(effects).map(effect -> effect.kind() + " " + effect.traits()).containsExactly("insert into t []",
                "insert into t [REPEATABLE]", "update t [REPEATABLE]", "update t []", "update t []",
                "the statement do []",
                "the statement select f []");
    }

    /** The server shows whether a repeat changes the row. */
    @Simulation(seeds = 1, races = "off")
    void theTypeOfAParameterDecidesWhatARepeatDoes(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        Sql.run(db, "create table t as select '{\"k1\": 1}'::jsonb map, '[]'::jsonb list, ''::text log, 0 n");
        String object = "{\"a\": \"it's\"}";
        try (var connection = connectThroughProxy(db)) {
            for (var update : List.of(Map.entry("map = map || ?::jsonb", object), Map.entry("log = log || ?", object),
                    Map.entry("list = list || cast(? as jsonb)", "[1]"), Map.entry("map = map - ?", "k1"),
                    Map.entry("n = n - ?", 1), Map.entry("n = n - ?::int", "1"))) {
                effects.clear();
                var rows = new HashSet<String>();
                for (int i = 0; i < 2; i++) {
                    Sql.run(connection, "update t set " + update.getKey(), update.getValue());
                    rows.add(Sql.run(connection, "select t::text from t"));
                }
                assertThat(effects.getFirst().traits().contains(SideEffect.Trait.REPEATABLE)).as(update.getKey())
                        .isEqualTo(rows.size() == 1);
            }
        }
    }

    @Simulation(seeds = 1, races = "off")
    void onlyTheSecondPhaseCommits(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db", Map.of("max_prepared_transactions", "3"));
        Sql.run(db, "create table t (note text)");
        try (var connection = connectThroughProxy(db)) {
            for (String id : List.of("undone", "open", "done")) {
                Sql.run(connection, "begin; insert into t values (?); prepare transaction '" + id + "'", id);
            }
            assertThat(effects).isEmpty();
            Sql.run(connection, "rollback prepared 'undone'");
            Sql.run(connection, "commit prepared 'done'");
        }
        assertThat(effects).map(SideEffect::words).containsExactly("insert into t values done");
    }

    @Simulation(seeds = 1, races = "off")
    void eachCommandOfASimpleQueryHasItsOwnResult(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        Sql.run(db, "create table t (n int); create table u (n int)");
        try (var connection = connectThroughProxy(db, "preferQueryMode=simple")) {
            assertThatThrownBy(() -> connection.createStatement().execute("begin; insert into t values (1), (2);"
                    + " select * from t; insert into u values (1); commit; delete from t; select 1 / 0"))
                    .isInstanceOf(SQLException.class);
        }
        assertThat(effects).map(effect -> effect.count() + " " + effect.kind()).containsExactly("2 insert into t",
                "1 insert into u");
    }

    @Simulation(seeds = 1, races = "off")
    void theWholeOfEachParameterCounts(Sim sim) throws Exception {
        Postgres db = Postgres.start(sim, "db");
        Sql.run(db, "create table t (a text, b bytea, c bigint)");
        try (var connection = connectThroughProxy(db)) {
            String filler = "1".repeat(100);
            Sql.run(connection, "insert into t values (?, ?, ?)", filler + " FAILED",
                    (filler + " LOST").getBytes(UTF_8),
                    0x4141414141414141L);
        }
        assertThat(effects).map(SideEffect::words).containsExactly("insert into t values FAILED LOST");
    }

    private static void step(Connection connection, Random random) {
        try {
            switch (random.nextInt(12)) {
                case 0 -> connection.setAutoCommit(random.nextBoolean());
                case 1, 2 -> connection.commit();
                case 3 -> connection.rollback();
                case 4 -> Sql.run(connection, "savepoint s");
                case 5 -> Sql.run(connection, "rollback to savepoint s");
                default -> Sql.run(connection, STATEMENTS.get(random.nextInt(STATEMENTS.size())), random.nextInt(12));
            }
        } catch (SQLException refused) {
            // Errors are part of the workload.
        }
    }

    private Connection connectThroughProxy(Postgres db, String... options) throws IOException, SQLException {
        var listener = new ServerSocket(PROXY_PORT);
        var _ = Sql.inBackground(() -> {
            Socket client = listener.accept();
            var server = new Socket(db.node().name(), URI.create(db.jdbcUrl().substring("jdbc:".length())).getPort());
            var _ = Sql.inBackground(() -> copy(client, server, true));
            return copy(server, client, false);
        });
        String url = db.jdbcUrl().replaceFirst("//[^/]+", "//localhost:" + PROXY_PORT);
        return DriverManager.getConnection(url + (url.contains("?") ? "&" : "?") + String.join("&", options), db.user(),
                db.password());
    }

    private boolean copy(Socket from, Socket to, boolean isFromClient) throws IOException {
        byte[] buffer = new byte[50];
        for (int length; (length = from.getInputStream().read(buffer)) >= 0;) {
            decode(Arrays.copyOf(buffer, length), isFromClient);
            to.getOutputStream().write(buffer, 0, length);
        }
        return true;
    }

    private synchronized void decode(byte[] bytes, boolean isFromClient) {
        if (isFromClient && decoder.isEmpty()) {
            start.writeBytes(bytes);
        } else if (isFromClient) {
            decoder.orElseThrow().fromClient(bytes, effects::add);
        } else {
            if (decoder.isEmpty()) {
                decoder = new PostgresEffects().detect(start.toByteArray(), bytes);
                decoder.orElseThrow().fromClient(start.toByteArray(), effects::add);
            }
            decoder.orElseThrow().fromServer(bytes);
        }
    }
}
