package dev.detsim.agent.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheFileTest {
    private final List<String> log = new ArrayList<>();
    @TempDir
    private Path directory;
    private int firstLength;

    @BeforeEach
    void storeTwoValues() throws IOException {
        append(open(), "a", "one");
        firstLength = (int) Files.size(path());
        append(open(), "größe", "two");
    }

    private Path path() {
        return directory.resolve("file");
    }

    private CacheFile open() {
        return new CacheFile(path(), "key", log::add);
    }

    private static void append(CacheFile file, String name, String value) {
        file.append(name, value.getBytes(UTF_8));
    }

    private static Map<String, String> readNew(CacheFile file) {
        Map<String, String> values = new TreeMap<>();
        file.readNew((name, value) -> values.put(name, UTF_8.decode(value).toString()));
        return values;
    }

    @Test
    void theLastValueOfEachNameIsRead() {
        append(open(), "a", "");
        assertThat(readNew(open())).isEqualTo(Map.of("a", "", "größe", "two"));
        assertThat(log).isEmpty();
    }

    @Test
    void anotherKeyFindsNothing() {
        assertThat(readNew(new CacheFile(path(), "other", log::add))).isEmpty();
    }

    @Test
    void eachDamagedByteLosesOnlyItsValue() throws IOException {
        byte[] whole = Files.readAllBytes(path());
        for (int i = 0; i < whole.length; i++) {
            for (int bit : new int[] {0x01, 0x10, 0x80}) {
                byte[] damaged = whole.clone();
                damaged[i] = (byte) (damaged[i] ^ bit);
                Files.write(path(), damaged);
                assertThat(readNew(open())).as("byte %d", i)
                        .isEqualTo(i < firstLength ? Map.of("größe", "two") : Map.of("a", "one"));
            }
        }
    }

    @Test
    void aHalfWrittenValueIsSkippedAndLaterOnesAreRead() throws IOException {
        byte[] whole = Files.readAllBytes(path());
        for (int length = firstLength; length < whole.length; length++) {
            Files.write(path(), Arrays.copyOf(whole, length));
            CacheFile reader = open();
            assertThat(readNew(reader)).as("length %d", length).isEqualTo(Map.of("a", "one"));
            append(open(), "c", "three");
            assertThat(readNew(reader)).isEqualTo(Map.of("c", "three"));
            assertThat(readNew(open())).isEqualTo(Map.of("a", "one", "c", "three"));
        }
    }

    @Test
    void aValueThatIsStillBeingWrittenIsReadLater() throws IOException {
        byte[] whole = Files.readAllBytes(path());
        Files.write(path(), Arrays.copyOf(whole, whole.length - 1));
        CacheFile reader = open();
        assertThat(readNew(reader)).containsOnlyKeys("a");
        Files.write(path(), whole);
        assertThat(readNew(reader)).isEqualTo(Map.of("größe", "two"));
    }

    @Test
    void concurrentWritersLoseNothing() throws InterruptedException {
        var writers = IntStream.range(0, 4).mapToObj(writer -> Thread.ofPlatform().start(() -> {
            CacheFile file = open();
            IntStream.range(0, 50).forEach(i -> append(file, writer + "/" + i, (writer + "/" + i).repeat(2000)));
        })).toList();
        for (Thread writer : writers) {
            writer.join();
        }
        Map<String, String> values = readNew(open());
        values.keySet().removeAll(List.of("a", "größe"));
        assertThat(values).hasSize(200).allSatisfy((name, value) -> assertThat(value).isEqualTo(name.repeat(2000)));
    }

    @Test
    void compactionDropsOutdatedValuesWhileAnotherJvmUsesTheFile() throws IOException {
        long compact = Files.size(path());
        append(open(), "a", "old");
        append(open(), "a", "new");
        CacheFile other = open();
        CacheFile file = open();
        assertThat(readNew(file)).isEqualTo(readNew(other));

        file.compact();

        assertThat(path()).hasSize(compact);
        append(other, "c", "3");
        assertThat(readNew(file)).isEqualTo(Map.of("c", "3"));
        assertThat(readNew(other)).isEqualTo(Map.of("a", "new", "größe", "two", "c", "3"));
    }
}
