package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.Named;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a process that is no JVM of ours, or none any more. */
class ChildProcessTest {
    @TempDir
    private Path folder;
    private final List<String> printed = new CopyOnWriteArrayList<>();

    @Test
    void silentProcessIsKilled() throws Exception {
        try (var jvm = jvm(Duration.ofMillis(1), "sleep", "1000")) {
            assertThat(death(jvm)).hasMessage(
                    "did not respond for 1 ms and was killed; it exited with status 137 (signal 9, SIGKILL)");
        }
    }

    @Test
    void whatItPrintedLastIsSaidAndPassedOn() throws Exception {
        try (var jvm = jvm(Duration.ofMinutes(1), "sh", "-c", "echo one; echo two >&2; exit 1")) {
            var death = death(jvm);
            assertThat(death).hasMessageStartingWith("exited with status 1; its last output was:\n")
                    .hasMessageContaining("  one").hasMessageContaining("  two");
            assertThat(death.begun()).isEmpty();
            assertThat(printed).containsExactlyInAnyOrder("one", "two");
        }
    }

    /** Python, since a shell cannot connect. */
    @Test
    void whatCannotBeUnderstoodIsItsEnd() throws Exception {
        var program = "import socket,sys,time; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]);"
                + " s.send(b'\\0\\0\\0\\3abc'); time.sleep(60)";
        try (var jvm = jvm(Duration.ofMinutes(1), "python3", "-c", program, socket().toString())) {
            assertThat(death(jvm)).hasMessageStartingWith("sent an unreadable message (")
                    .hasMessageContaining("was killed");
        }
    }

    @Test
    void processThatLeavesItsStreamsToAnotherHasEnded() throws Exception {
        try (var jvm = jvm(Duration.ofMinutes(1), "sh", "-c", "sleep 3 & exit 5")) {
            assertThat(death(jvm)).hasMessage("exited with status 5");
        }
    }

    private Path socket() {
        return folder.resolve("line");
    }

    private ChildProcess jvm(Duration patience, String... command) throws IOException {
        var door = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket()));
        return new ChildProcess(new ProcessBuilder(command).start(), door, () -> {
        }, patience,
                new ChildProcesses.Printed(printed::add, printed::add));
    }

    private static ProcessDied death(ChildProcess jvm) {
        return catchThrowableOfType(ProcessDied.class,
                () -> jvm.run(Named.of(ChildProcessTest.class, "test"), RunOptions.of(1)));
    }
}
