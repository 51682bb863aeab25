package dev.detsim.runner.failure;

import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.SharedReport;
import dev.detsim.runner.summary.CommonCause;
import java.util.Optional;
import org.opentest4j.AssertionFailedError;

/**
 * Stage 4: the failure of one test, whose report files have been written unless it shares the report of another test.
 *
 * @param error the report, as the exception that the test framework shows
 * @param cause the cause, if it can be compared with that of other tests
 * @param shared the report of an earlier test with the same cause
 */
public record ReportedFailure(Failure failure, AssertionFailedError error, Optional<CommonCause> cause,
        Optional<SharedReport> shared) {
}
