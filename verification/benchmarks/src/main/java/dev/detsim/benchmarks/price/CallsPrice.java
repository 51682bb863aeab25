package dev.detsim.benchmarks.price;

import dev.detsim.benchmarks.Call;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Calls for each second of processor time, in worlds and beside them. */
final class CallsPrice {
    static final List<String> CALLS = Stream.of(Call.values()).map(Call::name).toList();
    /** Of processor time, in which the code of a whole network is compiled. */
    private static final long WARM_UP_MILLIS = 20_000;
    private static final long TURN_MILLIS = 500;
    private static final int ROUNDS = 9;

    private CallsPrice() {
    }

    static List<String> measure(Agents agents, List<String> calls) throws IOException, InterruptedException {
        List<String> lines = new ArrayList<>(
                List.of("| call | simulated calls per CPU second | baseline | ratio |", "|---|---:|---|---:|"));
        for (String call : calls) {
            lines.add(line(Call.valueOf(call), agents));
        }
        return lines;
    }

    private static String line(Call call, Agents agents) throws IOException, InterruptedException {
        Side baseline = call.isInWorldsOnly() ? agents.separating("baseline") : Side.plain();
        List<Side> sides = List.of(baseline.with("baseline"), agents.separating("simulated").with("world"));
        try (Turns turns = Turns.begin(sides, CallJvm.class, call.name())) {
            turns.together(WARM_UP_MILLIS);
            Pairs pairs = turns.take(ROUNDS, TURN_MILLIS);
            return "| " + call.text() + " | " + pairs.values(1, CallsPrice::ops).format(0) + " | " + call.beside()
                    + " | " + pairs.ratios(1, CallsPrice::ops).format(2) + " |";
        }
    }

    private static double ops(Measured measured) {
        return measured.number("ops");
    }
}
