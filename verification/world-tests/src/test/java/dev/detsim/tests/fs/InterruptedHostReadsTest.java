package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.fs.jdk.RealHostTree;
import dev.detsim.fs.model.Errno;
import dev.detsim.tests.twin.Twin;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A simulated disk fetches a host's file when a thread first uses it. That thread's interrupt status must not matter. */
class InterruptedHostReadsTest {
    private static final String TEXT = "0123456789".repeat(60_000);

    @TempDir
    Path directory;

    /** Only the channel reacts to an interrupt on the real JDK. */
    enum Access {
        STREAM, RANDOM_ACCESS, WRITE_INTO_PAGE, READ_STRING, CHANNEL
    }

    @BeforeEach
    void writeFile() throws IOException {
        Files.writeString(file(), TEXT);
    }

    private Path file() {
        return directory.resolve("settings.txt");
    }

    @ParameterizedTest
    @EnumSource
    void anInterruptedThreadGetsWhatItGetsOnTheRealJdk(Access access) {
        Twin.Body body = seen -> {
            Thread.currentThread().interrupt();
            Callable<Object> call = () -> use(access, file().toFile());
            seen.answer(Home.failure(call) + ", interrupted: " + Thread.interrupted());
        };
        List<String> real = Twin.real(body);
        assertThat(real.getFirst()).startsWith(access == Access.CHANNEL ? "java.nio.channels.Closed" : "returned");
        Twin.simulated(2, real, body);
    }

    private static Object use(Access access, File file) throws IOException {
        try (InputStream stream = new FileInputStream(file);
                var random = new RandomAccessFile(file, "rw");
                var channel = FileChannel.open(file.toPath())) {
            random.seek(TEXT.length() - 3);
            return switch (access) {
                case STREAM -> stream.readAllBytes().length;
                case RANDOM_ACCESS -> random.readLine();
                case WRITE_INTO_PAGE -> {
                    random.write('7');
                    yield random.readLine();
                }
                case READ_STRING -> Files.readString(file.toPath()).equals(TEXT);
                case CHANNEL -> channel.read(ByteBuffer.allocate(1));
            };
        }
    }

    @Test
    void anInterruptedThreadReadsACopiedFile() {
        Path copy = Path.of("/tmp/settings.txt");
        Simulator.seed(1).run(sim -> sim.node("a").copyIn(file(), copy).main(() -> Thread.sleep(60_000)).start()
                .call(() -> {
                    Thread.currentThread().interrupt();
                    assertThat(Files.readString(copy).equals(TEXT)).isTrue();
                    return Thread.interrupted();
                }));
    }

    @Test
    void otherErrorsOfTheHostAreNotReportedAsMissingPermission() {
        var host = new RealHostTree();
        assertThat(host.read(directory.resolve("deleted").toString(), 0, new byte[1], 1)).isEqualTo(-Errno.ENOENT);
        assertThatThrownBy(() -> host.read(file().resolve("below").toString(), 0, new byte[1], 1))
                .isInstanceOf(IllegalStateException.class).hasMessageContaining("[" + file().resolve("below") + "]");
    }
}
