package dev.detsim.runner.search.exhaustive;

import dev.detsim.RunResult;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.run.Overruns;
import dev.detsim.runner.run.Tally;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The I/O calls of a test class in a run without an error.
 *
 * @param passes   whether the run has ended, and nothing has failed
 * @param cutOff   the ID of the test at which the budget has ended it
 * @param verdicts whether each test or container has passed. A skipped one is left out
 * @param time     the expected real time of another run
 */
public record Listing(HandlingSurvey calls, boolean passes, Optional<String> cutOff, Map<String, Boolean> verdicts,
        Duration time) {

    /** Returns the listing of a run. */
    public static Listing of(HandlingSurvey calls, RunResult raw, Duration time) {
        RunResult run = Overruns.withoutVerdict(raw);
        var verdicts = new LinkedHashMap<String, Boolean>();
        run.tests().forEach((id, test) -> {
            if (test.failure().filter(StatedFailure::isAssumption).isEmpty()) {
                verdicts.put(id, test.failure().isEmpty());
            }
        });
        boolean isCutOff = run.status() == RunStatus.CUT_OFF;
        boolean passes = !Tally.hasFailed(run) && !run.tainted() && !verdicts.containsValue(false) && !isCutOff;
        // A suite can have many thousands of tests, and those without calls are not needed again.
        return passes && calls.sites().isEmpty() && calls.usual().isEmpty() && calls.opaque().isEmpty()
                ? new Listing(HandlingSurvey.NONE, true, Optional.empty(), Map.of(), time)
                : new Listing(calls, passes,
                        Optional.of(run.tests().keySet().stream().reduce("", (_, last) -> last)).filter(_ -> isCutOff),
                        verdicts, time);
    }

    /** Returns the expected real time of a case at a call stack, which is the share of its cheapest test. */
    public Duration timeOfCase(HandlingSurvey.Site site) {
        double all = calls.costs().values().stream().mapToLong(cost -> cost).sum();
        double own = site.tests().stream().mapToLong(test -> calls.costs().getOrDefault(test, 0L)).min().orElse(0);
        return Duration.ofNanos((long) ((double) time.toNanos()
                * Math.clamp(own / Math.max(1, all), 1.0 / Math.max(1, verdicts.size()), 1)));
    }
}
