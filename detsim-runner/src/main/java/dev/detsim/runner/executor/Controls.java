package dev.detsim.runner.executor;

import dev.detsim.RunResult;
import dev.detsim.runner.finding.EntryId;
import java.util.Optional;
import java.util.Set;

/** The evidence about a failure that only further runs can give. */
public interface Controls {
    /** Has no evidence. */
    Controls NONE = new Controls() {
    };

    /** Returns whether a test passes in some run of the simulation. */
    default boolean canPass(String test) {
        return false;
    }

    /** Returns the identifiers of the failures that a seed has without preemptions, delays and faults. */
    default Set<EntryId> undisturbedFailures(long seed) {
        return Set.of();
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
