package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.sharing.SharesJvms;
import dev.detsim.workload.ObjectWorkload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The schedule search runs many small scenarios of an {@link ObjectWorkload}, and says how far it has come in them. */
@SharesJvms
class ScenarioSearchTest {
    @ParameterizedTest
    @CsvSource({"needsFourCallsDuringOne, 1 preemption", "needsThreeThreads, 2 preemptions",
        "needsALongPreparation, 1 preemption"})
    @Tag("slow")
    void findsABugInAScenarioAndItsPlanReplays(String program, String bound) {
        var found = Outcome.of(ObjectPrograms.class, program);
        assertThat(found.failed()).contains("a schedule with " + bound + " fails in scenario ");
        assertThat(Outcome.of(ObjectPrograms.class, program, "plan", found.plan()).failed())
                .contains("fails as written", "not linearizable").doesNotContain("diverged");
    }

    @Test
    @Tag("slow")
    void aFailingScenarioIsShrunk() {
        assertThat(Outcome.of(ObjectPrograms.class, "needsFourCallsDuringOne", "explain", "10m").failed())
                .containsPattern("Minimal trigger: 1 .*, 5 operations");
    }

    @Test
    void aPostponedJobIsNotTakenForComplete() {
        assertThat(Outcome.of(ObjectPrograms.class, "failsInAPostponedJob").failed())
                .contains("a schedule with 0 preemptions fails in the first seed's scenario");
    }

    @Test
    void theSearchOfATinyWorkloadEnds() {
        assertThat(Outcome.of(ObjectPrograms.class, "isTiny").passed()).containsSubsequence("search ended after ",
                "all pass", "16 small scenarios: every schedule that the search can vary", "a random sample",
                "this is no proof");
    }

    @Test
    void aSearchWithoutTimeClaimsNoHighBound() {
        assertThat(Outcome.of(ObjectPrograms.class, "needsThreeThreads", "enumerate", "schedules:1ms").passed())
                .contains("used up its time").doesNotContain("2 preemptions", "can vary");
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 1", "5, 9"})
    void scenariosKeepTheSettings(int clients, int operations) {
        SimBody body = sim -> {
            var callers = new CopyOnWriteArrayList<String>();
            new ObjectWorkload<List<String>>(callers, ArrayList::new)
                    .action("add", (list, x) -> list.add(Thread.currentThread().getName() + " " + x)).arguments(1)
                    .clients(clients).operations(operations).duration(Duration.ofSeconds(7)).run(sim);
            assertThat(callers).hasSize(clients * operations)
                    .allMatch(each -> Collections.frequency(callers, each) == operations);
            assertThat(sim.now().toSeconds()).isEqualTo(7);
        };
        for (int scenario = 1; scenario <= 20; scenario++) {
            var settings = PlanSettings.DEFAULT.with(PlanSettings.Option.SCENARIO, Integer.toString(scenario));
            assertThat(Worlds.run(RunOptions.of(RunPlan.of(0).with(settings)), body).failure()).isEmpty();
        }
    }
}
