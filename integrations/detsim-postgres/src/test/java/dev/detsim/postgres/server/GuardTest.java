package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.servers.common.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The library's random bytes are predictable, so it must not work outside of detsim's own servers. */
class GuardTest {
    @Test
    void theLibraryRefusesADataDirectoryWithoutTheTokenOfThisJvm() throws Exception {
        var workspace = Workspace.get();
        Path foreign = workspace.newDirectory();
        Programs.output(workspace.start(List.of("cp", "-R", Initdb.template(Cluster.DEFAULT).directory().toString(),
                foreign.toString())));

        Files.writeString(foreign.resolve("detsim-token"), "another token");
        assertRefused(foreign);
        Files.delete(foreign.resolve("detsim-token"));
        assertRefused(foreign);
    }

    /** A jar that was built on a recent distribution must also run on an older one. */
    @Test
    void theLibraryNeedsNoRecentCLibrary() throws Exception {
        String bytes = Files.readString(Workspace.get().library(), ISO_8859_1);
        assertThat(Pattern.compile("GLIBC_2\\.(\\d+)").matcher(bytes).results()
                .map(version -> Integer.parseInt(version.group(1)))).isNotEmpty().allMatch(minor -> minor <= 17);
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

        assertThat(Programs.output(process)).contains("not a supported PostgreSQL server");
        assertThat(process.exitValue()).isOne();
    }
}
