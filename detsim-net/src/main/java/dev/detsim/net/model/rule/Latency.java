package dev.detsim.net.model.rule;

import dev.detsim.core.random.Draws;

/** How long packets take one way, in nanoseconds. */
public interface Latency {
    /** Between machines, unless set: 0.5 ms to 2 ms. */
    Latency LAN = new Uniform(500_000, 2_000_000);
    /** Within one machine: 10 µs to 30 µs. */
    Latency LOOPBACK = new Uniform(10_000, 30_000);

    /** Draws the time of one packet. */
    long draw(Draws draws);

    /** Uniformly drawn between two numbers, both included. */
    record Uniform(long least, long most) implements Latency {
        /** Checks the bounds. */
        public Uniform {
            if (least < 0 || most < least) {
                throw new IllegalArgumentException("latency from [" + least + " ns] to [" + most
                        + " ns]: expected 0 <= minimum <= maximum");
            }
        }

        @Override
        public long draw(Draws draws) {
            return draws.between(least, most);
        }
    }

    /** Log-uniform: every order of magnitude between the two positive bounds is equally likely. */
    record LogUniform(long least, long most) implements Latency {
        @Override
        public long draw(Draws draws) {
            return (long) draws.logUniform((double) least, (double) most);
        }
    }

    /** Log-normal: half of the packets take more than {@code median}, one in a hundred more than {@code rarely}. */
    record LongTail(long median, long rarely) implements Latency {
        /** The standard normal distribution exceeds this once in a hundred times. */
        private static final double ONE_IN_A_HUNDRED = 2.3263478740408408;

        /** Checks the bounds. */
        public LongTail {
            if (median < 1 || rarely < median) {
                throw new IllegalArgumentException(
                        "latency with a median of [" + median + " ns] and a tail of [" + rarely
                                + " ns]: expected 0 < median <= tail");
            }
        }

        @Override
        public long draw(Draws draws) {
            double sigma = StrictMath.log((double) rarely / median) / ONE_IN_A_HUNDRED;
            return (long) (median * StrictMath.exp(sigma * normal(draws)));
        }

        /** Box and Muller 1958. */
        private static double normal(Draws draws) {
            return StrictMath.sqrt(-2 * StrictMath.log(1 - draws.unit())) * StrictMath.cos(2 * Math.PI * draws.unit());
        }
    }
}
