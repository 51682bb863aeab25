package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.HandlingOracle;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracles of error handling that compare what a case leaves, and what it stops, with the run without a fault. */
@Tag("slow")
class ObservedStateTest {
    @TempDir
    Path home;

    private Build search(String test) {
        return Build.of(home, StateSamples.class, test).with("enumerate=error-handling", "seeds=1", "delays=none",
                "main=" + StatePrograms.class.getName());
    }

    @ParameterizedTest
    @CsvSource({"leaksAfterPut, failure, LEAK, leakAfterPut", "leaksAndReturnsFalse, failure, LEAK, leakAndReturnFalse",
        "leaksAmongOpenFiles, failure, LEAK, leakAndReturnFalse", "closeFails, failure, LEAK, Journal.close",
        "reconnectLeaks, failure, LEAK, Reconnecting.send", "productOfAFactoryLeaks, failure, LEAK, Sessions.",
        "writeLockStays, failure, LOCK, saveWithLock", "readLockStays, notice, LOCK, saveWithLock",
        "lockStaysAmongSignals, failure, LOCK, saveWithLockAndSignals", "permitStays, notice, LOCK, saveWithPermit",
        "temporaryFileStays, notice, LEFTOVER, saveThroughTemporaryFile",
        "threadStays, notice, LEFTOVER, Exporter.export", "idleTaskEnds, failure, THREAD, flushIfDirty",
        "timerEnds, failure, THREAD, Flush$$inlined.run",
        "workerEnds, failure, THREAD, Worker.work", "cacheDropsItsEntry, notice, RESULT, Cache."})
    void aBrokenProgramHasOneFinding(String test, String level, HandlingOracle oracle, String method) throws Exception {
        var result = search(test).run();
        assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString().startsWith(level)
                .contains(method).endsWith(oracle.headline());
        result.expectStatus(level.equals("failure") ? 1 : 0);
    }

    /** The task makes no call after its first run, so only the hook of a project's main classes shows that it recurs. */
    @Test
    void anIdleTaskOfACompiledMainClassIsFollowed() throws Exception {
        String main = compile("classes", "Flusher", """
                public class Flusher {
                    static boolean isDirty = true;
                    public static void start() {
                        java.util.concurrent.Executors.newScheduledThreadPool(1).scheduleAtFixedRate(
                                Flusher::flush, 0, 1, java.util.concurrent.TimeUnit.SECONDS);
                    }
                    static void flush() {
                        try (var out = isDirty ? new java.io.FileOutputStream("/tmp/state") : null) {
                            isDirty = false;
                        } catch (java.io.IOException e) {
                            throw new java.io.UncheckedIOException(e);
                        }
                    }
                }""", System.getProperty("java.class.path"));
        String both = compile("test-classes", "FlusherTest", """
                class FlusherTest {
                    @org.junit.jupiter.api.Test
                    void flushes() throws Exception {
                        Flusher.start();
                        Thread.sleep(100);
                    }
                }""", main);
        var result = Build.of(home, List.of("FlusherTest")).with("enumerate=error-handling", "seeds=1", "delays=none")
                .runInChildJvm(List.of("-cp", both)).expectStatus(1);
        assertThat(ErrorHandlingTest.findings(result)).as(result.console()).singleElement().asString()
                .contains("Flusher.flush").endsWith(HandlingOracle.THREAD.headline());
    }

    /** Compiles a class as Maven would, and returns the class path with it. */
    private String compile(String output, String name, String source, String classPath) throws IOException {
        String classes = Files.createDirectories(home.resolve("target").resolve(output)).toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-g", "-proc:none", "-cp", classPath,
                "-d", classes, Files.writeString(home.resolve(name + ".java"), source).toString())).isZero();
        return classes + File.pathSeparator + classPath;
    }

    @Test
    void theEntryOfOneHandlerDoesNotExcuseAnotherInItsClass() throws Exception {
        var failing = search("cacheDropsItsEntry").with("symptoms=fail");
        var first = failing.withBaseline(List.of()).run().newEntries();
        assertThat(first).hasSize(1);
        assertThat(failing.withBaseline(first).run().expectStatus(1).newEntries()).hasSize(1)
                .doesNotContainAnyElementsOf(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"correctRegistry", "correctOpener", "correctClose", "correctReconnect", "correctPermit",
        "correctSignal", "correctTemporaryFile", "correctStop", "correctWithoutStop", "correctFiniteJob",
        "correctWithManyObjects", "correctAmongOpenFiles", "correctFactory", "correctBatch", "correctSupervisor"})
    void aCorrectProgramHasNone(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console()).contains("error handling: no finding in")
                .containsPattern("tried (\\d+) of \\1 places? in the main code").doesNotContain("could not be judged");
    }
}
