package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code Detsim.sometimes} is judged on all runs. The tests use child JVMs, because a JVM remembers unmet conditions. */
@Tag("slow")
class SometimesVerdictTest {
    /** The documented number of seeds from which an unmet condition fails its test. */
    private static final int ENOUGH_SEEDS = 50;

    @TempDir
    Path home;

    @ParameterizedTest
    @ValueSource(strings = {"sometimesAfterAFault", "sometimesInADiskState", "sometimesInASchedule"})
    void runsOfASearchCount(String test) throws Exception {
        var build = sample(test);
        assertThat(build.with("enumerate=off").runInChildJvm(List.of()).expect(test, FAILED).console())
                .contains("never true");
        build.runInChildJvm(List.of()).expect(test, PASSED);
    }

    @Test
    void unmetConditionIsJudgedUnderABudget() throws Exception {
        String test = "neverElects";
        var result = sample(test).with("budget=5s", "seeds=100000000").runInChildJvm(List.of());
        long seeds = Long.parseLong(result.entries(test).getFirst().object("seeds").text("ran"));
        assertThat(result.expect(test, seeds >= ENOUGH_SEEDS ? FAILED : PASSED).console())
                .contains("a leader is elected");
    }

    /** Selects by name, because loading the class would register its conditions in this JVM. */
    private Build sample(String method) {
        return Build.of(home, List.of(getClass().getPackageName() + ".SometimesSamples#" + method));
    }
}
