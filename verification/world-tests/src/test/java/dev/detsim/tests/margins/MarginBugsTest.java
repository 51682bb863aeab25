package dev.detsim.tests.margins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.tests.LongTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Default faults and workloads find the bugs of the {@link Programs}, and none in their corrected forms. */
class MarginBugsTest {
    private static final int SEEDS = 500;

    private static boolean showsTheBug(Programs program, RunResult run) {
        return run.failure().orElseThrow().toString().contains(program.failure);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"MAJORITY_LEASE", "SESSION_LEASE", "FORGOTTEN_REQUEST"})
    void findsABugOfEachTimeScale(Programs program) {
        assertThat(program.failures(SEEDS, true).findFirst()).hasValueSatisfying(
                run -> assertThat(run.failure().orElseThrow()).hasMessageContaining(program.failure));
    }

    @LongTest(quickForm = "findsABugOfEachTimeScale")
    @Test
    void findsNineOfTenBugs() {
        assertThat(Stream.of(Programs.values()).filter(program -> {
            var seeds = program.failures(SEEDS, true).filter(run -> showsTheBug(program, run)).map(RunResult::seed)
                    .toList();
            System.out.println(program + ": " + seeds.size() + " of " + SEEDS + " seeds fail: " + seeds);
            return seeds.isEmpty();
        })).hasSizeLessThan(2);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void aCorrectedProgramPasses(Programs program) {
        assertThat(program.failures(8, false)).isEmpty();
    }

    @LongTest(quickForm = "aCorrectedProgramPasses")
    @ParameterizedTest
    @EnumSource
    void aCorrectedProgramPassesManySeeds(Programs program) {
        assertThat(program.failures(2000, false)).isEmpty();
    }
}
