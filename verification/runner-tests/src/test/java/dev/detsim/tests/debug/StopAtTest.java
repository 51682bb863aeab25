package dev.detsim.tests.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A run waits at a step for the debugger of the JDK, and goes on as if nothing had been. */
@Tag("slow")
class StopAtTest {
    private static final Pattern PORT = Pattern.compile("-attach localhost:(\\d+)");

    /** No test by its name. */
    static class Late {
        private int balance;

        @Simulation(seeds = 20)
        void pays() throws InterruptedException {
            var teller = new Thread(() -> pay(5), "teller");
            teller.start();
            teller.join();
            assertThat(balance).isEqualTo(5);
        }

        private void pay(int amount) {
            try {
                Thread.sleep(60_000);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            balance += amount;
        }
    }

    @TempDir
    Path folder;

    @Test
    void aDebuggerComesInWhereTheThreadGoesOn() throws Exception {
        assertThat(run(Map.of("detsim.seed", "3", "detsim.hashes", file("alone")))).isEmpty();
        var seen = new ByteArrayOutputStream();
        try (var lines = new PipedInputStream(1 << 16); var err = new PrintStream(new PipedOutputStream(lines), true)) {
            var debugger = Thread.ofPlatform().start(() -> look(lines, seen));
            assertThat(printingTo(err, () -> run(
                    Map.of("detsim.seed", "3", "detsim.stopAt", "60s", "detsim.hashes", file("debugged"))))).isEmpty();
            debugger.join();
        }
        assertThat(seen.toString(StandardCharsets.UTF_8)).contains("\"thread=teller\"")
                .containsPattern("StopAtTest\\$Late\\.pay \\(StopAtTest\\.java:\\d+\\)");
        assertThat(folder.resolve("debugged")).hasSameTextualContentAs(folder.resolve("alone"));
    }

    @Test
    void aStepThatNeverComesIsSaid() throws Exception {
        var err = new ByteArrayOutputStream();
        assertThat(printingTo(new PrintStream(err, true), () -> run(
                Map.of("detsim.seed", "3", "detsim.stopAt", "100000")))).isEmpty();
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("before it reached step 100000, so it did not wait for a debugger");
    }

    @Test
    void itIsForOneSeed() {
        assertThat(run(Map.of("detsim.stopAt", "7")))
                .contains("detsim.stopAt needs a single seed, but this test would run 20");
    }

    private String file(String name) {
        return folder.resolve(name).toString();
    }

    /** What failed, or nothing. */
    private static String run(Map<String, String> knobs) {
        var all = new HashMap<>(knobs);
        all.put("detsim.races", "off");
        return EngineTestKit.engine("detsim").selectors(selectClass(Late.class)).configurationParameters(all).execute()
                .testEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst().orElse("");
    }

    private static <T> T printingTo(PrintStream err, Callable<T> action) throws Exception {
        var before = System.err;
        System.setErr(err);
        try {
            return action.call();
        } finally {
            System.setErr(before);
        }
    }

    /** Attaches {@code jdb} as the message says, asks where it is, and lets the run go on. */
    private static void look(InputStream lines, ByteArrayOutputStream seen) {
        try {
            var port = PORT.matcher(until(lines, PORT, new ByteArrayOutputStream()));
            assertThat(port.find()).isTrue();
            var jdb = new ProcessBuilder(AnotherJvm.tool("jdb"),
                    "-trackallthreads", "-attach", "localhost:" + port.group(1)).redirectErrorStream(true).start();
            try (var commands = new PrintStream(jdb.getOutputStream(), true)) {
                until(jdb.getInputStream(), Pattern.compile("teller\\[1\\] "), seen);
                commands.println("where");
                until(jdb.getInputStream(), Pattern.compile("Thread\\.run"), seen);
                commands.println("cont");
                jdb.getInputStream().transferTo(seen);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** What comes up to something that is waited for. */
    private static String until(InputStream in, Pattern end, ByteArrayOutputStream seen) throws IOException {
        for (int letter = in.read(); letter >= 0; letter = in.read()) {
            seen.write(letter);
            var text = seen.toString(StandardCharsets.UTF_8);
            if (end.matcher(text).find() && !Character.isDigit(letter)) {
                return text;
            }
        }
        return seen.toString(StandardCharsets.UTF_8);
    }
}
