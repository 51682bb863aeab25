package dev.detsim.runner.explain;

import dev.detsim.runner.common.exchange.CommonCause;
import java.util.Optional;

/**
 * The failure of one test after its experiments, and before its report is written.
 *
 * @param cause  the cause, if it can be compared with that of other tests
 * @param shared the report of an earlier test with the same cause
 * @param plan   the plan of the run before shrinking, with the smallest input if the test is a property
 */
public record ExplainedFailure(Explanation explanation, Optional<CommonCause> cause, Optional<SharedReport> shared,
        String plan) {
}
