package dev.detsim.postgres.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The library's random bytes are predictable, so it must not work outside of detsim's own servers. */
class GuardTest {
    @Test
    void theLibraryRefusesADataDirectoryWithoutTheTokenOfThisJvm() throws Exception {
        var workspace = Workspace.get();
        Path foreign = workspace.newDirectory();
        Installation
                .output(workspace.start(List.of("cp", "-R", Initdb.template(Cluster.DEFAULT).directory().toString(),
                        foreign.toString())));

        Files.writeString(foreign.resolve("detsim-token"), "another token");
        assertRefused(foreign);
        Files.delete(foreign.resolve("detsim-token"));
        assertRefused(foreign);
    }

    private static void assertRefused(Path template) throws Exception {
        var server = new Server(template, Settings.of(Cluster.DEFAULT, Map.of()));
        try {
            assertThatThrownBy(() -> server.start(0, 0)).hasMessageContainingAll("PostgreSQL did not start",
                    "detsim did not create the data directory");
        } finally {
            server.close();
        }
    }

    @Test
    void theLibraryRefusesOtherPrograms() throws Exception {
        var process = Workspace.get().start(List.of("env", "LD_PRELOAD=" + Workspace.get().library(), "true"));

        assertThat(Installation.output(process)).contains("not a supported PostgreSQL server");
        assertThat(process.exitValue()).isOne();
    }
}
