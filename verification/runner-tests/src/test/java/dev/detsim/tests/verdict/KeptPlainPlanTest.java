package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A build that does not simulate plain tests still runs their kept plans, and none of their seeds. */
@Tag("slow")
@SharesJvms
class KeptPlainPlanTest {
    @TempDir
    Path home;
    @TempDir
    Path corpus;

    @BeforeEach
    void keepAPlan() throws Exception {
        build(Seats.class, "rare").with("all=true", "seeds=6").run().expect("rare", FAILED);
    }

    @Test
    void thePlanFailsTheBuildUntilTheFix() throws Exception {
        var before = build(Seats.class).run().expectStatus(1);
        assertThat(before.junitStatuses("rare")).containsExactly("SUCCESSFUL");
        assertThat(before.junitStatuses("keptPlans")).containsExactly("FAILED");

        var after = build(Seats.class).runEdited().expectStatus(0);
        assertThat(after.junitStatuses("keptPlans")).containsExactly("SUCCESSFUL");
        assertThat(after.console()).contains("ran 1 plan from the corpus, 0 failed");
    }

    @Test
    void thePlanRunsOnlyWithItsTest() throws Exception {
        build(Seats.class, "failsEverySeed").run().expectStatus(0);
        assertThat(build(Seats.class).with("skip=true").run().expectStatus(0).console())
                .contains("skipped 1 simulation");
    }

    @Test
    void aReplayNeedsOnlyThePlan() throws Exception {
        try (var plans = Files.list(corpus)) {
            var replay = Build.of(home, Seats.class).with("plan=" + plans.findFirst().orElseThrow()).run();
            assertThat(replay.expectStatus(1).junitStatuses("keptPlans")).containsExactly("FAILED");
        }
    }

    /** Such a test runs its plans itself, and would fail inside a simulation. */
    @Test
    void thePlanOfASeedSweepIsLeftToIt() throws Exception {
        Files.writeString(corpus.resolve("sweep.txt"), "seed 1\ntest " + Sweeps.class.getName() + ".sweeps\n");

        assertThat(build(Sweeps.class).run().expectStatus(0).console()).doesNotContain("inside a simulation");
    }

    private Build build(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("corpus=" + corpus);
    }

    static class Seats {
        @Test
        void rare() {
            assertThat(Triggers.seed() != 5 || Triggers.isEdited()).isTrue();
        }

        @Test
        void failsEverySeed() {
            assertThat(Triggers.seed()).isNegative();
        }
    }

    static class Sweeps {
        @Test
        void sweeps() {
            SeedSweep.seeds(1).run(sim -> assertThat(sim.seed()).isNotNegative());
        }
    }
}
