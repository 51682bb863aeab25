package dev.detsim;

import org.jspecify.annotations.Nullable;

/** A node has logged a text that {@link Sim#neverLogs} forbids, or the run has a symptom that looks like a bug while {@code detsim.symptoms} is {@code fail}. */
public final class SymptomError extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** Creates the error, with the exception of the symptom or null. */
    public SymptomError(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
