package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** SQLite's C code is a part of the world: its files, clock, random numbers and waits. */
class SqliteTest {
    private static final String IN_MEMORY = "jdbc:sqlite::memory:";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static RunResult run(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(seed).limited(Duration.ofDays(4)).watched(PATIENCE), body);
    }

    private static long failures(SqliteProgram program) {
        return LongStream.range(0, 3)
                .filter(seed -> run(seed, sim -> PowerLosses.run(sim, program)).failure().isPresent()).count();
    }

    @Test
    void whatIsForcedSurvivesLossesOfPower() {
        assertThat(failures(new SqliteProgram())).isZero();
    }

    /** The twin that must fail. */
    @Test
    void whatIsNotForcedDoesNot() {
        assertThat(failures(new SqliteProgram("synchronous=OFF"))).isPositive();
    }

    private static String ask(String url, String question) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet answer = statement.executeQuery("select " + question)) {
            answer.next();
            return answer.getString(1);
        }
    }

    @Test
    void itsClockIsThatOfTheNodeAndItsRandomNumbersFollowTheSeed() {
        List<String> seen = new ArrayList<>();
        SimBody body = sim -> {
            Thread.sleep(Duration.ofDays(3));
            seen.add(ask(IN_MEMORY, "date('now')") + ask(IN_MEMORY, "hex(randomblob(8))"));
        };
        assertThat(run(1, body).hash()).isEqualTo(run(1, body).hash());
        run(2, body);
        assertThat(seen).hasSize(3).allSatisfy(line -> assertThat(line).startsWith("2025-01-04"));
        assertThat(seen.get(1)).isEqualTo(seen.get(0)).isNotEqualTo(seen.get(2));
    }

    /** Another thread that has locked the database is waited for in virtual time. */
    @Test
    void whoFindsTheDatabaseLockedWaits() {
        String url = "jdbc:sqlite:/locked.db?busy_timeout=60000";
        assertThat(run(1, sim -> {
            ask(url, "1");
            try (Connection first = DriverManager.getConnection(url); Statement lock = first.createStatement()) {
                lock.execute("begin exclusive");
                Thread second = Thread.ofPlatform().start(() -> create(url));
                Thread.sleep(Duration.ofSeconds(30));
                assertThat(second.isAlive()).isTrue();
                lock.execute("commit");
                second.join(Duration.ofSeconds(1));
                assertThat(second.isAlive()).isFalse();
            }
            assertThat(ask(url, "count(*) from made")).isEqualTo("0");
        }).failure()).isEmpty();
    }

    private static void create(String url) {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create table made(number integer)");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** In one JVM, and even at the same time, with what is outside of worlds. */
    @Test
    void outsideOfWorldsItIsReal() throws Exception {
        try (Disk disk = Disk.empty()) {
            Path file = disk.file("real.db");
            String url = "jdbc:sqlite:" + file;
            ask(url, "1");
            try (Connection real = DriverManager.getConnection(url); Statement statement = real.createStatement()) {
                statement.execute("create table made(number integer)");
                assertThat(run(1, sim -> create("jdbc:sqlite:/simulated.db")).failure()).isEmpty();
                statement.execute("insert into made values (7)");
            }
            assertThat(ask(url, "number from made")).isEqualTo("7");
            assertThat(Files.size(file)).isPositive();
            assertThat(Path.of("/simulated.db")).doesNotExist();
        }
    }
}
