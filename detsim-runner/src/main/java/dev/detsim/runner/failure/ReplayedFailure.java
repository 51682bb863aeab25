package dev.detsim.runner.failure;

import dev.detsim.core.trace.Watch;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.report.Failure.Again;
import java.util.Optional;

/**
 * Stage 2: a failure whose seed has been run again with its events recorded.
 *
 * @param reproduction the JVM that reproduced the failure; empty if none did, or if it must not run the seed again
 */
record ReplayedFailure(FoundFailure found, Again replay, Optional<Reproduction> reproduction) implements AutoCloseable {
    /**
     * A JVM in which the failure can be run again.
     *
     * @param plan  the plan of the replay; blank if it was not written
     * @param watch the fields whose writes are recorded
     */
    record Reproduction(SeedProcess jvm, String plan, Watch watch) {
    }

    /** Ends the JVM of the replay. */
    @Override
    public void close() {
        reproduction.ifPresent(kept -> kept.jvm().close());
    }
}
