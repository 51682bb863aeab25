package dev.detsim.runner.search;

import dev.detsim.runner.finding.Coverage;
import java.util.List;
import java.util.Optional;

/**
 * A search that offers cases in batches, and takes their results. A {@link SearchLoop} runs it. An instance is used once.
 *
 * @param <R> its results, which the merge step adds up from those of the shards
 */
public interface CaseSearch<R extends Record> {
    /** One or several runs that belong together. */
    @FunctionalInterface
    interface Case {
        /** Makes the runs on a worker, and returns the action that adds their result to the search. Those run in the order of the batch. */
        Runnable run();
    }

    /**
     * The part of the search that one job runs.
     *
     * @param limit the maximum number of its cases
     * @param width the number of workers
     */
    record Share(int index, int count, int limit, int width) {
    }

    /** Makes the runs that every job needs before the first case. Returns the coverage if there is nothing to search. */
    default Optional<Coverage> start() {
        return Optional.empty();
    }

    /** Returns the next cases; none if the search has ended. The loop may stop before it has run all of them. */
    List<Case> offer(Share share);

    /** Returns the text of a progress line, given the number of finished cases in the current batch. */
    String progress(int done);

    /** Returns the results of this job. */
    R results();

    /** Returns the results of two shards. */
    R sum(R one, R other);

    /** Returns a text that is equal for all shards that run the same search. */
    String name();

    /** Returns the line with which a shard ends its part. */
    String brief(R results);

    /** Repeats the failing cases of the shards in the merge step, which adds them to its findings. */
    default void repeat(R results) {
    }

    /** Prints the results of all jobs, and states what they cover. */
    Coverage conclude(R results);
}
