package dev.detsim.runner.output;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.ShownThrowable;
import dev.detsim.runner.common.Plain;
import java.io.PrintStream;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.ValueWrapper;

/**
 * A failure report as an exception. Where it is printed with its stack it is whole; its message is what failed and the command that
 * runs it again, since build tools repeat the message in their summary.
 */
final class ReportError extends AssertionFailedError {
    private static final long serialVersionUID = 1L;

    private final String report;

    ReportError(String summary, String report, @Nullable Throwable cause) {
        super(Plain.text(summary), cause == null ? null : ShownThrowable.of(cause, Plain::text));
        this.report = Plain.text(report);
    }

    /** With the values of an assertion that compared two, so that an IDE can show their difference. */
    ReportError(String summary, String report, AssertionFailedError compared) {
        super(Plain.text(summary), masked(compared.getExpected()), masked(compared.getActual()),
                ShownThrowable.of(compared, Plain::text));
        this.report = Plain.text(report);
    }

    private static ValueWrapper masked(ValueWrapper value) {
        String text = String.valueOf(value.getStringRepresentation());
        String masked = Secrets.mask(text);
        return masked.equals(text) ? value : ValueWrapper.create(masked);
    }

    static ReportError of(String summary, String report, @Nullable Throwable cause) {
        return cause instanceof AssertionFailedError error && error.isExpectedDefined() && error.isActualDefined()
                ? new ReportError(summary, report, error) : new ReportError(summary, report, cause);
    }

    /** The report has the frames that matter, and the full report has the stack trace. */
    @Override
    public void printStackTrace(PrintStream out) {
        out.println(report);
    }

    @Override
    public void printStackTrace(PrintWriter out) {
        out.println(report);
    }

    @Override
    public String toString() {
        return report;
    }
}
