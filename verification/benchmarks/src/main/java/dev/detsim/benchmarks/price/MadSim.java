package dev.detsim.benchmarks.price;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/** Compares the operations per CPU second of detsim and MadSim. {@code build/compare} builds both, and calls this class. */
public final class MadSim {
    private static final List<String> PROGRAMS = List.of("Echo", "Timers", "Rpc");
    private static final int PAIRS = Integer.getInteger("pairs", 4);
    private static final long WARM_UP_SEEDS = Integer.getInteger("warmUp", 50);
    private static final long SEEDS_PER_PAIR = 20;
    /** The resolution of the CPU time that Linux reports for a process. */
    private static final double TICK_MILLIS = 10;

    private MadSim() {
    }

    /** Takes the executable with MadSim's programs, the root directory of a build of detsim, and a regular expression for the programs' names. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 3) {
            throw new IllegalArgumentException(
                    "the arguments are " + List.of(arguments) + ": expected three. Run build/compare madsim");
        }
        var selected = PROGRAMS.stream().filter(Pattern.compile(arguments[2]).asMatchPredicate()).toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException(
                    "no program matches [" + arguments[2] + "]: expected some of " + PROGRAMS);
        }
        System.out.println(
                "| Program | Operations per seed | MadSim, per CPU second | detsim | detsim / MadSim (range) |");
        System.out.println("| --- | --- | --- | --- | --- |");
        for (String program : selected) {
            System.out.println(row(program, measure(program, arguments[0], arguments[1])));
        }
    }

    /** Returns the entry point of a Java program, as {@code class#method}. */
    static String method(String program) {
        return "dev.detsim.benchmarks.madsim." + program + "#run";
    }

    private static Pairs measure(String program, String executable, String build)
            throws IOException, InterruptedException {
        Side detsim = Commits.side(build, System.getProperty("java.class.path"), program);
        var sides = List.of(new Side("MadSim", List.of(), List.of()), detsim);
        var rounds = new ArrayList<List<Measured>>();
        try (Turns turns = Turns.begin(sides,
                List.of(List.of(executable, program), detsim.command(WorkloadJvm.class, method(program))))) {
            System.err.println(program + ": warming up with " + WARM_UP_SEEDS + " seeds");
            turns.together(WARM_UP_SEEDS);
            List<Measured> last = turns.together(SEEDS_PER_PAIR);
            for (int pair = 0; pair < PAIRS; pair++) {
                turns.pin(pair);
                last = turns.together(List.of(seedsOfMadSim(last), SEEDS_PER_PAIR));
                rounds.add(last);
            }
        }
        return new Pairs(sides, rounds).withEqual("result");
    }

    /** Returns how many seeds keep MadSim busy as long as detsim, because the side that runs on alone would have the machine to itself. */
    static long seedsOfMadSim(List<Measured> last) {
        double madSimMillis = Math.max(last.getFirst().number("millis"), TICK_MILLIS / SEEDS_PER_PAIR);
        return Math.max(1, Math.round(SEEDS_PER_PAIR * last.getLast().number("millis") / madSimMillis));
    }

    static String row(String program, Pairs pairs) {
        ToDoubleFunction<Measured> rate = measured -> 1_000 * measured.number("result") / measured.number("millis");
        return String.format(Locale.ROOT, "| %s | %,.0f | %,.0f | %,.0f | %s |", program,
                pairs.values(0, measured -> measured.number("result")).median(), pairs.values(0, rate).median(),
                pairs.values(1, rate).median(), pairs.ratios(1, rate).format(2));
    }
}
