package dev.detsim.check.oracle;

import dev.detsim.check.Anomaly;
import java.util.List;

/**
 * The verdicts of brute force and of a checker on one history.
 *
 * @param isKnownGap whether the manual names this kind of history as one in which the checker can miss a violation
 */
record Comparison(List<? extends Op<?, ?>> ops, boolean isValid, List<Anomaly> found, boolean isKnownGap) {

    enum Result {
        VALID, FOUND, KNOWN_GAP, MISSED, FALSE_ALARM
    }

    Comparison(List<? extends Op<?, ?>> ops, boolean isValid, List<Anomaly> found) {
        this(ops, isValid, found, false);
    }

    Result result() {
        if (!found.isEmpty()) {
            return isValid ? Result.FALSE_ALARM : Result.FOUND;
        }
        return isValid ? Result.VALID : isKnownGap ? Result.KNOWN_GAP : Result.MISSED;
    }
}
