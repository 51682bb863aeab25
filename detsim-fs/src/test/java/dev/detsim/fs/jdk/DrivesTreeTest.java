package dev.detsim.fs.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.Errno;
import dev.detsim.fs.model.HostEntry;
import dev.detsim.fs.model.HostTree;
import dev.detsim.fs.model.OpenFlags;
import dev.detsim.fs.model.Page;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What nodes see of a machine with Windows. */
class DrivesTreeTest {
    /** {@code C:\Users\me\notes.txt}, which Windows finds by any size of letters, and a link to it. */
    private static final HostTree MACHINE = new HostTree() {
        @Override
        public @Nullable HostEntry look(String path) {
            return switch (path.toLowerCase(Locale.ROOT)) {
                case "c:/", "c:/users", "c:/users/me" -> HostEntry.DIRECTORY;
                case "c:/users/me/notes.txt" -> new HostEntry.HostFile(4, true);
                case "c:/users/me/link" -> new HostEntry.HostLink("C:\\Users\\me\\notes.txt");
                default -> null;
            };
        }

        @Override
        public String @Nullable [] list(String path) {
            return switch (path.toLowerCase(Locale.ROOT)) {
                case "c:/" -> new String[] {"Users"};
                case "c:/users" -> new String[] {"me"};
                case "c:/users/me" -> new String[] {"notes.txt", "link"};
                default -> null;
            };
        }

        @Override
        public int read(String path, long position, byte[] to, int length) {
            byte[] text = "text".getBytes(StandardCharsets.UTF_8);
            int n = Math.clamp(text.length - position, 0, length);
            System.arraycopy(text, (int) position, to, 0, n);
            return n;
        }
    };
    private final Disk disk = new Disk(new DrivesTree(MACHINE, List.of("C:")), Page::onHeap, _ -> {}, () -> 0);

    @Test
    void drivesAreDirectoriesBesideThoseOfLinux() {
        assertThat(disk.list("/").value()).contains("C:", "tmp", "etc", "var").doesNotContain("lib", "cache");
        assertThat(disk.list("/var").value()).containsExactlyInAnyOrder("cache", "lib", "log", "tmp");
        assertThat(disk.list("/tmp").value()).isEmpty();
        assertThat(disk.list("/C:/Users/me").value()).containsExactlyInAnyOrder("notes.txt", "link");
        assertThat(disk.look("/D:", true).error()).isEqualTo(-Errno.ENOENT);
    }

    @ParameterizedTest
    @CsvSource({"/C:/Users/me/notes.txt", "/C:/users/ME/notes.txt", "/C:/Users/me/link"})
    void filesAreFoundAsWindowsFindsThem(String path) {
        var file = Objects.requireNonNull(disk.look(path, true).value());
        assertThat(file.size()).isEqualTo(4);
        assertThat(file.mode() & 0777).isEqualTo(0644);
    }

    @Test
    void whatANodeWritesIsItsOwn() {
        assertThat(disk.open("/C:/Users/me/new", OpenFlags.O_WRONLY | OpenFlags.O_CREAT, 0644, 0).error()).isZero();
        assertThat(disk.mkdir("/tmp/new", 0755, 0)).isZero();
        assertThat(MACHINE.look("C:/Users/me/new")).isNull();
    }

    @ParameterizedTest
    @CsvSource({"C:\\a\\b, /C:/a/b, C:/a/b", "c:, /C:, C:/", "a\\b, a/b, a/b", "/tmp/x, /tmp/x, /tmp/x",
        "/C:/a, /C:/a, C:/a", "ab:\\c, ab:/c, ab:/c", "NUL, /dev/null, /dev/null", "nul:, /dev/null, /dev/null",
        "NULL, NULL, NULL"})
    void bothWaysToWriteAPathAreUnderstood(String written, String onNode, String onMachine) {
        assertThat(DetsimWindowsNames.slashed(written)).isEqualTo(onNode);
        assertThat(DetsimWindowsNames.withoutRoot(onNode)).isEqualTo(onMachine);
    }

    /** Else the files of a node would be written over those of the machine. */
    @Test
    void whatIsWrittenForPeopleToLookAtStaysInItsDirectory() {
        assertThat(DetsimWindowsNames.allowed("C:/Users/me/what?")).isEqualTo("C_/Users/me/what_");
    }
}
