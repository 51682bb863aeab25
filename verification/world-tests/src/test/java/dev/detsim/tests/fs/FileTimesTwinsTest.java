package dev.detsim.tests.fs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The times of files, which the kernel takes from its last tick. */
class FileTimesTwinsTest {
    private static final int MANY = 100_000;

    /** So the newest file cannot be told by its time. */
    @TwinTest(seeds = 3)
    void filesThatAreWrittenInTurnMayHaveTheSameTime() throws IOException {
        Path directory = Files.createTempDirectory("times");
        Set<Integer> differences = new TreeSet<>();
        for (int i = 0; i < MANY && differences.size() < 2; i++) {
            Path one = Files.createFile(directory.resolve("one"));
            Path other = Files.createFile(directory.resolve("other"));
            differences.add(Files.getLastModifiedTime(other).compareTo(Files.getLastModifiedTime(one)));
            // Linux from 6.13 on gives a file another time as soon as somebody has looked at the last one.
            Files.write(other, new byte[1]);
            differences.add(Files.getLastModifiedTime(other).compareTo(Files.getLastModifiedTime(one)));
            Files.delete(one);
            Files.delete(other);
        }
        assertThat(differences).containsExactly(0, 1);
    }

    private static FileTime accessed(Path file) throws IOException {
        return view(file).readAttributes().lastAccessTime();
    }

    private static BasicFileAttributeView view(Path file) {
        return Files.getFileAttributeView(file, BasicFileAttributeView.class);
    }

    /** As Linux mounts disks by default: relatime. */
    @Test
    void theFirstAccessAfterAChangeCounts() {
        Simulator.seed(1).run(_ -> {
            Path file = Files.write(Files.createTempFile("accessed", ""), "text".getBytes(UTF_8));
            FileTime written = accessed(file);
            Thread.sleep(10);
            assertThat(Files.readString(file)).isEqualTo("text");
            FileTime first = accessed(file);
            assertThat(first).isGreaterThan(written);
            Thread.sleep(10);
            assertThat(Files.readString(file)).isEqualTo("text");
            assertThat(accessed(file)).isEqualTo(first);
            FileTime later = FileTime.from(Instant.now().plusSeconds(9));
            view(file).setTimes(null, later, null);
            assertThat(Files.readString(file)).isEqualTo("text");
            assertThat(accessed(file)).isEqualTo(later);
        });
    }
}
