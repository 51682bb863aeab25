package dev.detsim.tests.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One child JVM does all the work for a small test. Only CI and {@code detsim.check} start another, for the replay. */
@Tag("slow")
class SmallTestJvmsTest {
    private static final String FRESH = "Replay: verified in a fresh JVM";
    private static final String SAME = "Replay: verified in the same JVM, because this is a local build";

    @TempDir
    private Path directory;

    private record Build(String output, int jvms) {
        String report() {
            int end = output.indexOf("Fingerprint:");
            return output.substring(output.lastIndexOf("reproduce:", end), end);
        }
    }

    /** Each JVM inherits the option that writes a log file named after its process. */
    private Build run(String sample, boolean isCi, String... more) throws Exception {
        var logs = Files.createTempDirectory(directory, "logs");
        var lines = AnotherJvm.of(ChildSamples.class, List.of(sample))
                .options("-XX:+UnlockDiagnosticVMOptions", "-XX:+LogVMOutput", "-XX:LogFile=" + logs.resolve("%p"))
                .options(more).environment(Map.of("CI", String.valueOf(isCi), "DETSIM_DAEMON", "off")).run()
                .succeeded();
        try (var files = Files.list(logs)) {
            var pids = files.map(file -> Long.valueOf(file.getFileName().toString().replace("pid", ""))).toList();
            assertThat(pids).as("no JVM outlives the build").allMatch(pid -> ProcessHandle.of(pid).isEmpty());
            return new Build(String.join("\n", lines), pids.size());
        }
    }

    @Test
    void detectsTheRacesOfAPassingTest() throws Exception {
        var build = run("hasADataRace", true);

        assertThat(build.output()).contains("data race", "ChildSamples.runs", "SUCCESSFUL");
        assertThat(build.jvms()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"losesAnUpdate", "dereferencesNull"})
    void aReportIsTheSameAsWithAFreshJvmAndWithoutTheDetector(String sample) throws Exception {
        var local = run(sample, false);
        var ci = run(sample, true, "-Ddetsim.races=off");

        assertThat(local.report()).contains(SAME)
                .isEqualTo(ci.report().replace(FRESH, SAME).replace(" -Ddetsim.races=off", "").replace("options",
                        "option"));
        assertThat(ci.report()).contains(FRESH);
        assertThat(List.of(local.jvms(), ci.jvms())).containsExactly(2, 3);
    }

    @Test
    void aFailureThatNeedsAnEarlierRunIsNotVerifiedInCiOrUnderTheCheck() throws Exception {
        assertThat(run("failsAfterAnotherRun", true).output()).contains("FAILED", "Replay: diverged");
        assertThat(run("failsAfterAnotherRun", false, "-Ddetsim.check=0.01").output()).contains("FAILED")
                .doesNotContain("Replay: verified");
        assertThat(run("failsAfterAnotherRun", false).output()).contains("FAILED").doesNotContain(FRESH);
    }
}
