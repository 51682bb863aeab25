package dev.detsim.runner.search.shard;

import java.util.Locale;
import java.util.Optional;

/**
 * An event of a running shard, for the program that started it. Each shard appends its events to the file {@code shard-N.jsonl} in the
 * results directory, one JSON object per line.
 *
 * @param seed the seed that failed, if that is the event
 * @param text the line that the shard has printed, for people
 */
public record ShardEvent(int shard, String test, Status status, Optional<Long> seed, String text) {
    /** The kinds of events. */
    public enum Status {
        /** A seed has failed. */
        SEED_FAILED,
        /** The shard has stopped early, because enough seeds failed in earlier shards. */
        STOPPED,
        /** The test run was canceled. */
        CANCELED,
        /** The shard has stored its results. */
        DONE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
