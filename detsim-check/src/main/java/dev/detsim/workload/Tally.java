package dev.detsim.workload;

import dev.detsim.Sim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of a run's tasks, and tells whether enough of them have succeeded. */
final class Tally {
    private final long needed;
    private final Map<String, Boolean> kinds = new TreeMap<>();
    /** The kinds that have yet to succeed after the faults. */
    private final Set<String> unrecovered = new TreeSet<>();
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
        if (isSuccess) {
            unrecovered.remove(task.kind());
        }
        succeeded += isSuccess ? 1 : 0;
        unsuccessful += isSuccess ? 0 : 1;
    }

    /** Requires each kind of task to succeed once more. */
    void startRecovery() {
        unrecovered.addAll(kinds.keySet());
    }

    Set<String> unrecovered() {
        return unrecovered;
    }

    void threw(Exception exception) {
        lastException = exception;
    }

    void remove(int tasks) {
        removed += tasks;
    }

    boolean hasSuccess() {
        return succeeded > 0;
    }

    boolean isEnough() {
        return succeeded + removed >= needed && !kinds.containsValue(false) && unrecovered.isEmpty();
    }

    void countIn(Sim sim) {
        sim.count("operations", succeeded);
        sim.count("unsuccessful operations", unsuccessful);
    }

    /**
     * Returns the failure of a run in which {@code waiting} clients have not finished within the time for recovery.
     *
     * @param about lines that name the servers to blame, each with its line break
     */
    AssertionError tooFew(String about, List<String> waiting, Duration recovery, List<String> brokenConnections) {
        var never = kinds.entrySet().stream().filter(kind -> !kind.getValue()).map(Map.Entry::getKey).toList();
        var noLonger = unrecovered.stream().filter(kind -> !never.contains(kind)).toList();
        return new AssertionError(about + "too few operations succeeded: " + succeeded + " of "
                + (succeeded + unsuccessful)
                + (succeeded + removed < needed ? "\n  expected at least " + needed + "; see Workload.minimumSuccesses"
                        : "")
                + (never.isEmpty() ? "" : "\n  these operations never succeeded: " + String.join(", ", never))
                + (noLonger.isEmpty() ? ""
                        : "\n  these operations did not succeed after the faults: " + String.join(", ", noLonger))
                + "\n  still waiting " + recovery.toMillis() + " ms after the faults ended: "
                + String.join(", ", waiting)
                + ". If the system needs longer, raise Workload.recovery"
                + (brokenConnections.isEmpty() ? "" : "\n  " + brokenConnections.get(0)
                        + (brokenConnections.size() > 1 ? ", among others," : "")
                        + " is still silent. TCP never reports that to a socket that only reads; use a read timeout, a heartbeat or keep-alive")
                + (lastException == null ? "" : "\n  last exception: " + lastException), lastException);
    }

    /** Returns the failure of a run in which the system has recovered, except for some {@code operations}. */
    static AssertionError keptFailing(List<String> operations, Duration recovery, Exception last) {
        return new AssertionError(
                "too few operations succeeded: some kept failing after the faults, so they were not checked: "
                        + operations
                        + "\n  expected each client to succeed with each kind of operation and each key within "
                        + recovery.toMillis()
                        + " ms. Fix the system or the workload's client. If the system needs longer, raise Workload.recovery"
                        + "\n  last exception: " + last,
                last);
    }
}
