package dev.detsim.runner.output;

import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.SharedReport;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/**
 * The failure of one test, whose report files have been written unless it shares the report of another test.
 *
 * @param error  the report, as the exception that the test framework shows
 * @param cause  the cause, if it can be compared with that of other tests
 * @param shared the report of an earlier test with the same cause
 * @param plan   the plan of the run before shrinking, with the smallest input if the test is a property
 */
public record ReportedFailure(Explanation explanation, AssertionFailedError error, Optional<CommonCause> cause,
        Optional<SharedReport> shared, String plan) {
}
