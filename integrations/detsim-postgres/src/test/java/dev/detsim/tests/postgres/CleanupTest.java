package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import dev.detsim.postgres.Postgres;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A JVM is ended by a signal to its whole process group, as a terminal or a CI runner does it, while a server runs. */
@Tag("slow")
class CleanupTest {
    /** The second case also checks that the binaries from the class path work. */
    @ParameterizedTest
    @CsvSource({"INT, ''", "KILL, classpath"})
    void nothingOutlivesTheJvm(String signal, String installation) throws Exception {
        Path temporary = Files.createTempDirectory("cleanup",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        Process jvm = AnotherJvm.of(CleanupTest.class).under("setsid", "env", "--default-signal").withOwnOptions()
                .options("-Djava.io.tmpdir=" + temporary, "-Ddetsim.postgres=" + installation).start();
        assertThat(jvm.inputReader().lines().peek(System.out::println).anyMatch("connected"::equals)).isTrue();
        List<ProcessHandle> processes = jvm.descendants().toList();
        assertThat(processes).hasSizeGreaterThan(4);
        assertThat(temporary).isNotEmptyDirectory();

        assertThat(new ProcessBuilder("sh", "-c", "kill -s " + signal + " -- -" + jvm.pid()).start().waitFor())
                .isZero();

        for (ProcessHandle process : processes) {
            process.onExit().get(2, TimeUnit.MINUTES);
        }
        assertThat(temporary).isEmptyDirectory();
        Files.delete(temporary);
    }

    public static void main(String[] args) {
        Simulator.seed(0).run(sim -> {
            Sql.run(Postgres.start(sim, "db").connect(), "select 1");
            Detsim.escape("wait for the signal", CleanupTest::announceAndWait);
        });
    }

    private static int announceAndWait() throws IOException {
        System.out.println("connected");
        return System.in.read();
    }
}
