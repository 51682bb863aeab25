package dev.detsim.runner.option;

import java.nio.file.Path;
import java.util.OptionalInt;

/** What a test run does with each test. The options select exactly one mode. */
public sealed interface Mode {
    /** Runs the corpus and then all seeds. */
    record Sweep() implements Mode {
    }

    /** Runs one seed. */
    record SingleSeed(long seed) implements Mode {
    }

    /** Runs a saved plan instead of seeds. */
    record PlanReplay(Path file) implements Mode {
    }

    /**
     * Runs one part of the seeds, and stores the results without judging them.
     *
     * @param index the part to run; empty if the job scheduler decides
     */
    record Shard(Sharding sharding, OptionalInt index) implements Mode {
    }

    /** Judges the stored results of all shards. */
    record Merge(Sharding sharding) implements Mode {
    }

    /** Runs the seeds that failed in an earlier JSON report, and then new seeds. */
    record FixVerification(Path report) implements Mode {
    }

    /** The number of shards of a sweep, and the directory for their results. */
    record Sharding(int count, Path directory) {
    }

    /** Returns whether the user has named the one run to repeat. */
    default boolean isReplay() {
        return this instanceof SingleSeed || this instanceof PlanReplay;
    }
}
