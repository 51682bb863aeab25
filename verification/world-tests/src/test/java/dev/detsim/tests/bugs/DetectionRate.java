package dev.detsim.tests.bugs;

import java.util.ArrayList;
import java.util.List;

/**
 * How many seeds find a bug, according to the thresholds and to a new measurement. A change of the scheduler changes the run of every seed, so the two
 * counts are independent binomial samples.
 */
record DetectionRate(String program, int documented, int measured, int seeds) {
    /** In standard deviations. Chance alone exceeds this in about one of 30,000 comparisons. */
    private static final double TOLERANCE = 4;

    /** Describes each loss that chance does not explain, in one program or in all of them together. */
    static List<String> regressions(List<DetectionRate> rates) {
        List<String> regressions = new ArrayList<>();
        rates.stream().filter(rate -> rate.loss() > TOLERANCE).forEach(rate -> regressions.add(rate.toString()));
        if (rates.stream().mapToDouble(DetectionRate::loss).sum() / Math.sqrt(rates.size()) > TOLERANCE) {
            regressions.add("all programs together: " + rates);
        }
        return regressions;
    }

    /** Returns the loss in standard deviations. The arcsine transform makes the variance of each sample 1 / (4 * seeds) at any rate. */
    private double loss() {
        return (angle(documented) - angle(measured)) * Math.sqrt(2.0 * seeds);
    }

    private double angle(int count) {
        return Math.asin(Math.sqrt((count + 0.375) / (seeds + 0.75)));
    }
}
