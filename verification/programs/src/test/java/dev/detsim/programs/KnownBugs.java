package dev.detsim.programs;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Confirmed bugs of the programs' libraries, which are expected results. {@code docs/findings.md} describes them. */
final class KnownBugs {
    /**
     * Xodus can accept a commit whose first bytes a power failure has left as zeros, and then reads a zero byte as type -128. The failing seeds
     * depend on the working directory, which is in Xodus's lock file.
     */
    private static final Pattern TORN_COMMIT = Pattern
            .compile(ProgramRuns.FAILED
                    + ".* jetbrains\\.exodus\\.[\\w.]+: Unexpected (root page|loggable) type: -128\\b.*");
    /** Xodus does not open if a power failure has left zeros in place of the first write to a log file. */
    private static final String EMPTY_START = "jetbrains.exodus.ExodusException: Bad compressed number";
    /** About one seed in 100 has each failure. A simulated disk that lost fsynced data would cause them far more often. */
    private static final int SEEDS_PER_FAILURE = 25;

    private KnownBugs() {
    }

    /** Returns the indexes of the runs of one program that show a known bug, or none if there are too many for that explanation. */
    static List<Integer> in(List<ProgramRun> runs) {
        var known = IntStream.range(0, runs.size()).filter(i -> isKnown(runs.get(i))).boxed().toList();
        return known.size() <= Math.ceilDiv(runs.size(), SEEDS_PER_FAILURE) ? known : List.of();
    }

    private static boolean isKnown(ProgramRun run) {
        return run.program().equals("Xodus")
                && (TORN_COMMIT.matcher(run.result()).matches() || run.result().endsWith(EMPTY_START))
                && !run.result().contains(ProgramRuns.LEFTOVER);
    }
}
