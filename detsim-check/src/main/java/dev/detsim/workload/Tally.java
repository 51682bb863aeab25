package dev.detsim.workload;

import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of a run's tasks, and tells whether enough of them have succeeded. */
final class Tally {
    private final long needed;
    private final Map<String, Boolean> kinds = new TreeMap<>();
    private long succeeded;
    private long unsuccessful;
    /** Tasks that shrinking has removed count as successes, because otherwise every short run would fail. */
    private long removed;
    private @Nullable Exception lastException;

    Tally(long needed) {
        this.needed = needed;
    }

    void add(Task<?, ?, ?> task, boolean isSuccess) {
        kinds.merge(task.kind(), isSuccess, Boolean::logicalOr);
        succeeded += isSuccess ? 1 : 0;
        unsuccessful += isSuccess ? 0 : 1;
    }

    void threw(Exception exception) {
        lastException = exception;
    }

    void remove(int tasks) {
        removed += tasks;
    }

    boolean isEnough() {
        return succeeded + removed >= needed && !kinds.containsValue(false);
    }

    void countIn(Sim sim) {
        sim.count("operations", succeeded);
        sim.count("unsuccessful operations", unsuccessful);
    }

    /** Returns the failure of a run in which {@code waiting} clients have not finished within the time for recovery. */
    AssertionError tooFew(List<String> waiting, Duration recovery) {
        var never = kinds.entrySet().stream().filter(kind -> !kind.getValue()).map(Map.Entry::getKey).toList();
        return new AssertionError("too few operations succeeded: " + succeeded + " of " + (succeeded + unsuccessful)
                + (succeeded + removed < needed ? "\n  expected at least " + needed + "; see Workload.minimumSuccesses"
                        : "")
                + (never.isEmpty() ? "" : "\n  these operations never succeeded: " + String.join(", ", never))
                + "\n  still waiting " + recovery.toMillis() + " ms after the faults ended: "
                + String.join(", ", waiting)
                + ". If the system needs longer, raise Workload.recovery"
                + (lastException == null ? "" : "\n  last exception: " + lastException), lastException);
    }
}
