package dev.detsim.runner.report;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.runner.summary.Diagnosis;
import java.util.Optional;

/**
 * What the closing table needs to know about a reported failure.
 *
 * @param symptom      how the test failed; empty if no exception caused the failure
 * @param failingSeeds the number of seeds that failed the subject, as far as the report knows
 */
public record FailureFacts(Diagnosis diagnosis, Optional<StatedFailure> symptom, int failingSeeds) {
    private static final FailureFacts NONE = new FailureFacts(Diagnosis.Category.UNKNOWN.alone(), Optional.empty(), 0);

    static FailureFacts of(Failure failure) {
        return new FailureFacts(failure.diagnosis().orElse(NONE.diagnosis), StatedFailure.of(failure.first()),
                failure.others().size() + 1);
    }

    /** Returns the facts behind the error of a failed test. */
    public static FailureFacts in(Throwable error) {
        return error instanceof ReportError report ? report.facts().orElse(NONE) : NONE;
    }
}
