package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.SystemCall;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds a call of a simulation by its call site, and injects a fault there, as a search does. */
@NullMarked
record CallProbe(SimBody body) {
    private static final RunPlan QUIET = RunPlan.of(0).struck(List.of());

    static RunOptions listing(RunPlan plan) {
        return RunOptions.of(plan)
                .exploring(new Exploration(Exploration.Listing.CALL_SITES, 0, false, false, Optional.empty()));
    }

    static CallSurvey surveyOf(RunResult run) {
        return run.recording().evidence().survey().callSites();
    }

    /** Returns the call sites of the run without faults. */
    List<CallSurvey.CallSite> sites() {
        var run = Worlds.run(listing(QUIET), body);
        assertThat(run.failure()).isEmpty();
        return surveyOf(run).sites();
    }

    /** Runs with a fault before the first call of a kind. {@code line} is that of a plan, with %s in place of the node and the operation. */
    RunResult run(SystemCall call, String line) {
        return run(PlanText.of(QUIET) + faultAt(sites(), call, line));
    }

    /** Adds a second fault, before a call that follows the first one. */
    RunResult run(SystemCall call, String line, SystemCall nextCall, String nextLine) {
        String text = PlanText.of(QUIET) + faultAt(sites(), call, line) + "\n";
        return run(
                text + faultAt(surveyOf(Worlds.run(listing(PlanText.parse(text)), body)).sites(), nextCall, nextLine));
    }

    private static String faultAt(List<CallSurvey.CallSite> sites, SystemCall call, String line) {
        var target = sites.stream().filter(site -> site.call() == call).findFirst().orElseThrow().samples().getFirst()
                .target();
        return line.formatted(target.node() + " before operation " + target.first());
    }

    private RunResult run(String text) {
        var first = Worlds.run(RunOptions.of(PlanText.parse(text)), body);
        assertThat(Worlds.run(listing(PlanText.parse(text)), body).hash()).as("the hash while calls are listed")
                .isEqualTo(first.hash());
        return first;
    }
}
