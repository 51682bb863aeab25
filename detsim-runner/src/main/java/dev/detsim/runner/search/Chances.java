package dev.detsim.runner.search;

/** What a sample of seeds says about all. Each seed is taken for an independent draw, as which it is made. */
final class Chances {
    /** The chance that is left to be wrong. */
    static final double RISK = 0.05;
    private static final int HALVINGS = 60;

    private Chances() {
    }

    /** The largest share of failing seeds that does not make so few in a sample unlikely: the exact limit of Clopper and Pearson (1934). */
    static double mostLeft(long failed, long of) {
        var low = (double) failed / of;
        var high = 1.0;
        for (int i = 0; i < HALVINGS && failed < of; i++) {
            var middle = (low + high) / 2;
            if (atMost(failed, of, middle) > RISK) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }

    /** The chance of at most so many failures, if each seed fails with this one. */
    static double atMost(long failed, long of, double share) {
        if (share >= 1) {
            return failed < of ? 0 : 1;
        }
        var term = of * Math.log1p(-share);
        var sum = Math.exp(term);
        for (long k = 1; k <= failed; k++) {
            term += Math.log((of - k + 1.0) / k) + Math.log(share) - Math.log1p(-share);
            sum += Math.exp(term);
        }
        return Math.min(1, sum);
    }

    /** How many seeds have to pass so that this is no chance, where so many have failed. */
    static long enough(long failed, long of) {
        return failed >= of ? 1 : (long) Math.ceil(Math.log(RISK) / Math.log1p(-(double) failed / of));
    }
}
