package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What one thread sees of a file that another one writes at the same time. ext4 copies page by page. */
@Tag("slow")
class HalfWrittenTest {
    private static final int SEEDS = 300;
    private static final int PAGE = 4096;
    private static final int LENGTH = 16 * PAGE;
    private static final Path FILE = Path.of("file");

    private static ByteBuffer all(char fill) {
        byte[] bytes = new byte[LENGTH];
        Arrays.fill(bytes, (byte) fill);
        return ByteBuffer.wrap(bytes);
    }

    /** The different bytes in a file, in their order; each run of them must end with a page. */
    private static String runs(FileChannel file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(LENGTH);
        file.read(bytes, 0);
        StringBuilder runs = new StringBuilder();
        for (int i = 0; i < bytes.position(); i++) {
            if (i == 0 || bytes.get(i) != bytes.get(i - 1)) {
                assertThat(i % PAGE).isZero();
                runs.append((char) bytes.get(i));
            }
        }
        return runs.toString();
    }

    private static Thread writer(FileChannel file, char fill, ReentrantLock lock) {
        return Thread.ofVirtual().start(() -> {
            lock.lock();
            try {
                file.write(all(fill), 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } finally {
                lock.unlock();
            }
        });
    }

    /** What a reader sees that takes {@code lock} while a writer does so, too. */
    private static String seen(ReentrantLock writers, ReentrantLock lock) throws Exception {
        try (FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE)) {
            file.write(all('a'));
            Thread writer = writer(file, 'b', writers);
            String seen = runs(file, lock);
            writer.join();
            assertThat(runs(file)).isEqualTo("b");
            return seen;
        }
    }

    private static String runs(FileChannel file, ReentrantLock lock) throws IOException {
        lock.lock();
        try {
            return runs(file);
        } finally {
            lock.unlock();
        }
    }

    @Test
    void aReaderMaySeeTheFirstPagesOnly() {
        Set<String> seen = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> seen.add(seen(new ReentrantLock(), new ReentrantLock())));
        }
        assertThat(seen).containsExactly("a", "b", "ba");
    }

    @Test
    void whoTakesALockSeesAllOrNothing() {
        Set<String> seen = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> {
                ReentrantLock lock = new ReentrantLock();
                seen.add(seen(lock, lock));
            });
        }
        assertThat(seen).containsExactly("a", "b");
    }

    /** The kernel has a lock for them. */
    @Test
    void writersDoNotMix() {
        Set<String> last = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> {
                try (FileChannel file = FileChannel.open(FILE, CREATE, READ, WRITE)) {
                    Thread one = writer(file, 'a', new ReentrantLock());
                    Thread other = writer(file, 'b', new ReentrantLock());
                    one.join();
                    other.join();
                    last.add(runs(file));
                }
            });
        }
        assertThat(last).containsExactly("a", "b");
    }

    /** Whether they have the file open once or each for itself. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsAreAppendedOneAfterTheOther(boolean shared) {
        Set<String> logs = new TreeSet<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> {
                try (FileOutputStream one = new FileOutputStream("log", true);
                        FileOutputStream other = new FileOutputStream("log", true)) {
                    Thread first = appender(one, 'a');
                    Thread second = appender(shared ? one : other, 'b');
                    first.join();
                    second.join();
                }
                String log = Files.readString(Path.of("log"));
                assertThat(log).hasSize(2 * LENGTH);
                logs.add(log.charAt(0) + "" + log.charAt(LENGTH - 1) + log.charAt(LENGTH) + log.charAt(2 * LENGTH - 1));
            });
        }
        assertThat(logs).containsExactly("aabb", "bbaa");
    }

    private static Thread appender(FileOutputStream log, char fill) {
        return Thread.ofVirtual().start(() -> {
            try {
                log.write(all(fill).array());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
