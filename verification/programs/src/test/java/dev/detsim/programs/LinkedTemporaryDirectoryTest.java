package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The kernel lists a loaded library under its real path, which differs from its name if the temporary directory is a link. */
class LinkedTemporaryDirectoryTest {
    @Tag("slow")
    @Test
    void aNativeLibraryLoads(@TempDir Path folder) throws Exception {
        Path link = Files.createSymbolicLink(folder.resolve("link"), Files.createDirectory(folder.resolve("real")));
        assertThat(AnotherJvm.of(Program.class).withAgent().options("-Djava.io.tmpdir=" + link).run().succeeded())
                .contains("answer: 42");
    }

    /** Queries SQLite in a simulation. */
    static final class Program {
        private Program() {
        }

        public static void main(String[] args) {
            var answer = new AtomicInteger();
            Simulator.seed(0).watchdog(Duration.ofMinutes(2)).run(_ -> {
                try (var connection = DriverManager.getConnection("jdbc:sqlite::memory:");
                        var statement = connection.createStatement();
                        var rows = statement.executeQuery("select 6 * 7")) {
                    answer.set(rows.next() ? rows.getInt(1) : 0);
                }
            });
            System.out.println("answer: " + answer);
        }
    }
}
