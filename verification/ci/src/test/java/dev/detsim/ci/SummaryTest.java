package dev.detsim.ci;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    @Test
    void itPrintsEachPartAndWarnsOfThoseAboveTheirShare(@TempDir Path root) {
        var repository = new SampleRepository(root);
        repository.ci("plan");
        repository.write("target/ci/steps", "lint 60,0 90,0 30,0\nslow 1200 2400 0\nfirst 60 60 0");
        repository.report("target/ci/fast", "a", "MixedTest", 20, "fast");
        repository.report("target/ci/slow", "a", "GateTest", 30, "slow");
        repository.report("target/ci/slow", "a", "MixedTest", 10, "slow");

        assertThat(repository.ci("summary").replaceAll(" +", " "))
                .containsSubsequence("lint 1.0 2.0", "first 6.0 11.0", "gate 15.0 30.0", "total 22.0 43.0",
                        "30 s a:p.GateTest", "20 s a:p.MixedTest (fast tests)", "10 s a:p.MixedTest",
                        "WARNING: [gate] took 15.0 min")
                .containsOnlyOnce("WARNING");
        assertThat(ClassTimes.read(root.resolve("target/ci/times")).of("a:p.GateTest")).isEqualTo(30);
    }

    @Test
    void itNamesOnlyTheTenSlowestClasses(@TempDir Path root) {
        var repository = new SampleRepository(root);
        repository.write("target/ci/steps", "verify 1 1 1");
        for (int seconds = 1; seconds <= 11; seconds++) {
            repository.report("target/ci/fast", "a", "Takes" + seconds + "Test", seconds, "fast");
        }

        assertThat(repository.ci("summary")).contains("Takes11Test", "Takes2Test").doesNotContain("Takes1Test");
    }
}
