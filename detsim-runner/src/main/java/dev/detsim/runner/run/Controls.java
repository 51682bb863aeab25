package dev.detsim.runner.run;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.finding.EntryId;
import dev.detsim.runner.finding.Need;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The evidence about a failure that only further runs can give. */
public interface Controls {
    /** Has no evidence. */
    Controls NONE = new Controls() {
    };

    /** Returns whether a test was on its way to a failure when the run with these options refused its call. */
    default boolean wasFailing(RunOptions options, String test, EscapeError refusal) {
        return false;
    }

    /** Returns the identifiers of the failures that a seed has without preemptions, delays and faults. */
    default Set<EntryId> undisturbedFailures(long seed) {
        return Set.of();
    }

    /** Returns a function that gives each set of needs that suffices for another failure of a run. Without evidence, it gives none. */
    default Function<EntryId, List<List<Need>>> causesIn(RunOptions options) {
        return _ -> List.of();
    }

    /** Returns the limit of the simulation that has caused a test's failure in a run, in words. */
    default Optional<String> limitBehind(RunResult run, String test) {
        return Optional.empty();
    }

    /** Returns the upgrade of a build plugin that has caused such a failure, in words. */
    default Optional<String> upgradeBehind(RunResult run, String test) {
        return Optional.empty();
    }
}
