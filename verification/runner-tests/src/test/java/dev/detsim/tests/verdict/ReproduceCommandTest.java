package dev.detsim.tests.verdict;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whichever search has found a bug, the options of the {@code reproduce:} command are enough to fail the test until the bug is fixed.
 * {@code BugLifecycleTest} runs such commands with each build tool.
 */
@Tag("slow")
@SharesJvms
class ReproduceCommandTest {
    private static final Pattern OPTION = Pattern.compile("-Ddetsim\\.([^\"'\\s]+)");

    @TempDir
    Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SimulationSamples          | failsInOneSeed       | enumerate=off
            SimulationSamples          | staleLock            | enumerate=faults
            SimulationSamples          | lostPages            | enumerate=disk-states
            SimulationSamples          | preemptedWriter      | enumerate=schedules:1h
            SimulationSamples          | dataRaceUntilEdited  | races=fail
            AnnotatedSearches          | faults               | enumerate= races=
            AnnotatedSearches          | diskStates           | enumerate= races=
            AnnotatedSearches          | schedules            | enumerate= races=
            AnnotatedSearches          | races                | enumerate= races=
            PlainSamples$TwoMethods    | rare                 | all=true seeds=6
            PlainSamples$PollutedUntilEdited | test           | hunt=1ms""")
    void theCommandFailsUntilTheFix(String sample, String method, String search) throws Exception {
        String type = getClass().getPackageName() + "." + sample;
        var found = Build.of(home, List.of(type + (sample.contains("Polluted") ? "" : "#" + method)))
                .with(search.split(" ")).run().expect(method, FAILED);
        String command = found("reproduce: (.*)", found.console());
        assertThat(command).contains(method);

        var options = OPTION.matcher(command).results().map(option -> option.group(1)).toList();
        var replay = new Build(home, List.of(type + "#" + method), options).with("explain=0");
        assertThat(replay.run().expect(method, FAILED).console()).contains("reproduce: ");
        replay.runEdited().expect(method, PASSED);
    }
}
