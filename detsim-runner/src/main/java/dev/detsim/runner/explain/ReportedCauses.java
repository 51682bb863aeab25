package dev.detsim.runner.explain;

import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.finding.FailureIdentity;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The causes that have got a report during one test run. It is not thread-safe. */
public final class ReportedCauses {
    private final Map<String, Entry> byKey = new HashMap<>();

    /**
     * The first report on a cause.
     *
     * @param owner the ID of the test that has the report
     */
    record Entry(String owner, SharedReport report, Diagnosis diagnosis) {
    }

    void add(CommonCause cause, Entry entry) {
        byKey.putIfAbsent(cause.key(), entry);
    }

    /** Returns the report that another test has on a cause. A test that runs again gets its own report again. */
    Optional<Entry> find(CommonCause cause, String asking) {
        return Optional.ofNullable(byKey.get(cause.key())).filter(entry -> !entry.owner().equals(asking));
    }

    /** Returns whether a race has been reported, so that it pays to look for it before shrinking. */
    boolean hasRace() {
        return byKey.values().stream().anyMatch(entry -> FailureIdentity.isRace(entry.report().cause()));
    }
}
