package dev.detsim.junit.extension;

import dev.detsim.core.trace.Recording;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.statistics.StatisticsCollector;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates a property's {@code Statistics.coverage} checks on the statistics of a whole sweep. The checks are objects that a try creates,
 * so one more world repeats a try, and then collects the values of all others.
 */
public final class CoverageCheck {
    private static final ThreadLocal<CoverageCheck> CURRENT = new ThreadLocal<>();

    private final Map<String, Integer> counts;
    private @Nullable String obstacle = "the try that registered it did not do so when it was repeated";
    private @Nullable Throwable failure;

    /** Creates a check of these sums, which have the form of {@link Recording.Statistics#counts}. */
    public CoverageCheck(Map<String, Integer> counts) {
        this.counts = counts;
    }

    /** Makes the property that the calling thread runs next evaluate this check. */
    public void begin() {
        CURRENT.set(this);
    }

    static Optional<CoverageCheck> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /**
     * Returns the failure of the checks; empty if they hold.
     *
     * @throws UnsupportedOperationException if they could not be evaluated
     */
    public Optional<Throwable> failure() {
        if (obstacle != null) {
            throw new UnsupportedOperationException(obstacle);
        }
        return Optional.ofNullable(failure);
    }

    /** The sums include the repeated try, so its {@code own} values are not collected twice. */
    void evaluate(Map<String, StatisticsCollector> collectors, Recording.Statistics own) {
        if (!own.hasChecks()) {
            return;
        }
        try {
            counts.forEach(
                    (values, count) -> CollectedValues.collect(values, count - own.counts().getOrDefault(values, 0)));
        } catch (UnsupportedOperationException e) {
            obstacle = e.getMessage();
            return;
        }
        obstacle = null;
        try {
            collectors.values().forEach(collector -> JqwikInternals.run(collector, "checkCoverage"));
        } catch (AssertionError | RuntimeException e) {
            failure = e;
        }
    }
}
