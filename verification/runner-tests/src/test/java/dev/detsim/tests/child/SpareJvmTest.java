package dev.detsim.tests.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The third JVM of a small test starts before the outcome is known. It must serve either outcome, verify no more than a new JVM, and end. */
@Tag("slow")
class SpareJvmTest {
    private static final String VERIFIED = "Replay: verified in a fresh JVM";

    private record Build(String output, int jvms) {
        String report() {
            int end = output.indexOf("Fingerprint:");
            return output.substring(output.lastIndexOf("reproduce:", end), end);
        }
    }

    private static Build run(String sample, Path logs) throws Exception {
        return run(sample, logs, 2);
    }

    /** Each JVM inherits the option that writes a log file named after its process. */
    private static Build run(String sample, Path logs, int processors) throws Exception {
        var options =
                List.of("-XX:ActiveProcessorCount=" + processors, "-XX:+UnlockDiagnosticVMOptions", "-XX:+LogVMOutput",
                        "-XX:LogFile=" + logs.resolve("%p"));
        var lines = AnotherJvm.run(options, ChildSamples.class, List.of(sample)).succeeded();
        try (var files = Files.list(logs)) {
            var pids = files.map(file -> Long.valueOf(file.getFileName().toString().replace("pid", ""))).toList();
            assertThat(pids).as("no JVM outlives the build").allMatch(pid -> ProcessHandle.of(pid).isEmpty());
            return new Build(String.join("\n", lines), pids.size());
        }
    }

    @Test
    void detectsTheRacesOfAPassingTest(@TempDir Path logs) throws Exception {
        var build = run("hasADataRace", logs);

        assertThat(build.output()).contains("data race", "ChildSamples.runs", "SUCCESSFUL");
        assertThat(build.jvms()).isEqualTo(3);
    }

    /** With one processor, there is no spare. Its instrumentation changes the message of the second failure, so that needs a fourth JVM. */
    @ParameterizedTest
    @CsvSource({"losesAnUpdate, 3", "dereferencesNull, 4"})
    void aReportIsTheSameAsWithoutIt(String sample, int jvms, @TempDir Path logs, @TempDir Path otherLogs)
            throws Exception {
        var build = run(sample, logs);

        assertThat(build.report()).contains(VERIFIED).isEqualTo(run(sample, otherLogs, 1).report());
        assertThat(build.jvms()).isEqualTo(jvms);
    }

    @Test
    void aRunThatDiffersOnlyThereIsVerifiedInANewJvm(@TempDir Path logs) throws Exception {
        var build = run("failsWithoutTheRaceDetector", logs);

        assertThat(build.output()).contains(VERIFIED);
        assertThat(build.jvms()).isEqualTo(4);
    }

    @Test
    void aFailureThatNeedsAnEarlierRunIsNotVerified(@TempDir Path logs) throws Exception {
        assertThat(run("failsAfterAnotherRun", logs).output()).contains("FAILED", "Replay: ").doesNotContain(VERIFIED);
    }

    @Test
    void endsIfItIsNotNeeded(@TempDir Path logs) throws Exception {
        assertThat(run("isAborted", logs).output()).contains("ABORTED");
    }
}
