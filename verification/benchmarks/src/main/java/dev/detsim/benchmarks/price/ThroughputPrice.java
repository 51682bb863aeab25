package dev.detsim.benchmarks.price;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Operations with a library for each second of processor time, against a JVM without the agent. */
final class ThroughputPrice {
    static final List<String> LIBRARIES = List.of("JACKSON", "H2", "GUAVA", "NETTY");
    /** H2 becomes faster for twenty seconds, with the agent and without. */
    private static final int WARM_UPS = 36;
    private static final int ROUNDS = 12;
    /** So long a turn must be that what starts it does not count. */
    private static final double TURN_SECONDS = 0.5;

    private ThroughputPrice() {
    }

    static List<String> measure(Agents agents, List<String> libraries) throws IOException, InterruptedException {
        List<Side> sides = List.of(Side.plain().with("here"), agents.separating("attached").with("here"),
                agents.separating("simulated").with("world"));
        List<String> lines =
                new ArrayList<>(List.of("| library | plain JVM, operations/s | ratio with agent | ratio simulated |",
                        "|---|---:|---:|---:|"));
        for (String library : libraries) {
            lines.add(line(library, pairs(sides, library)));
        }
        return lines;
    }

    private static Pairs pairs(List<Side> sides, String library) throws IOException, InterruptedException {
        try (Turns turns = Turns.begin(sides, ThroughputJvm.class, library)) {
            long times = 100;
            for (int i = 0; i < WARM_UPS; i++) {
                double seconds = turns.take(1, times).values(0, Measured::wall).median();
                times = seconds < TURN_SECONDS ? 2 * times : times;
            }
            return turns.take(ROUNDS, times).withEqual("result");
        }
    }

    private static String line(String library, Pairs pairs) {
        StringBuilder line =
                new StringBuilder("| " + library + " | " + pairs.values(0, ThroughputPrice::ops).format(0));
        pairs.others().forEach(i -> line.append(" | ").append(pairs.ratios(i, ThroughputPrice::ops).format(2)));
        return line + " |";
    }

    private static double ops(Measured measured) {
        return measured.number("ops");
    }
}
