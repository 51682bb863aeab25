package dev.detsim.runner.failure;

import dev.detsim.runner.report.Failure;
import org.opentest4j.AssertionFailedError;

/**
 * Stage 4: the failure of one test, whose report files have been written.
 *
 * @param error the report, as the exception that the test framework shows
 */
public record ReportedFailure(Failure failure, AssertionFailedError error) {
}
