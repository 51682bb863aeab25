package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonDirectoryTest {
    private static final long ALIVE = ProcessHandle.current().pid();

    @TempDir
    private Path root;

    @Test
    void keepsTheLatestDaemonsAndDeletesTheFilesOfDeadOnes() throws IOException {
        var directory = new DaemonDirectory(Files.createDirectory(root.resolve("machine")));
        for (int age = 0; age < 4; age++) {
            Files.setLastModifiedTime(Files.createFile(directory.idleSocket("key-" + age, ALIVE)),
                    FileTime.fromMillis(100_000 - 10_000 * age));
        }
        Files.createFile(directory.idleSocket("dead-0", Integer.MAX_VALUE));
        Files.createFile(directory.log(Integer.MAX_VALUE));

        assertThat(directory.keepOnly(2)).isEqualTo(2);
        assertThat(directory.path().toFile().list()).containsExactlyInAnyOrder("key-0-" + ALIVE, "key-1-" + ALIVE);
    }

    @Test
    void leavesTheDaemonsOfOtherMachinesUntilTheirDirectoryIsUnused() throws IOException {
        var own = DaemonDirectory.of(Map.of("XDG_RUNTIME_DIR", root.toString())).orElseThrow();
        var other = new DaemonDirectory(Files.createDirectory(own.path().resolveSibling("other")));
        var socket = Files.createFile(other.idleSocket("key-0", Integer.MAX_VALUE));

        assertThat(own.idle()).isEmpty();
        assertThat(own.stopAll()).isZero();
        assertThat(socket).exists();

        Files.setLastModifiedTime(other.path(), FileTime.fromMillis(0));
        own.keepOnly(1);
        assertThat(other.path()).doesNotExist();
    }

    @Test
    void aNoteExpires() throws IOException {
        var note = Files.writeString(new DaemonDirectory(root).note("12"), "a reason");
        assertThat(DaemonDirectory.readNote(note)).contains("a reason");

        Files.setLastModifiedTime(note, FileTime.fromMillis(0));
        assertThat(DaemonDirectory.readNote(note)).isEmpty();
    }

    @Test
    void refusesALinkAFileAndAPathThatIsTooLongForASocket() throws IOException {
        var other = DaemonDirectory.of(Map.of("XDG_RUNTIME_DIR", root.toString())).orElseThrow().path();
        Files.createSymbolicLink(Files.createDirectory(root.resolve("link")).resolve("detsim"),
                other.resolve("..").normalize());
        Files.createFile(Files.createDirectory(root.resolve("file")).resolve("detsim"));
        Files.createDirectory(root.resolve("x".repeat(80)));

        for (String name : new String[] {"link", "file", "x".repeat(80)}) {
            assertThat(DaemonDirectory.of(Map.of("XDG_RUNTIME_DIR", root.resolve(name).toString()))).isEmpty();
        }
    }
}
