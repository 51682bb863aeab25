package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CounterNames;

/**
 * Limits the advisory race check to a fifth of the sweep's work. Work is computed from counts, so the limit is the same on every machine.
 * Its unit is about a nanosecond of a slow core.
 *
 * <p>The weights of the sweep are those of the cheapest programs in a warm JVM, and the weights of the detector are those of usual ones. The
 * check is charged for a JVM even if it needs none, because that depends on earlier builds.
 *
 * <p>A fifth of a short sweep does not even pay for the JVM. The check then still gets one whole seed, because many races are in
 * recovery or shutdown. It also gets further seeds that cost little beside the JVM, so that a small test loses none.
 */
final class RaceBudget {
    private static final int SHARE_DIVISOR = 5;
    /** The work of starting the detector's JVM, and of loading and compiling the program's classes there. */
    private static final long JVM = 8_000_000_000L;
    /** The work that costs little beside the JVM. */
    private static final long MINIMUM = 3_000_000_000L;
    /** The total {@linkplain #sizeOf size} of such seeds. It is lower, because a step in a library can do much work that is not counted. */
    private static final long MINIMUM_SIZE = 600_000_000L;
    private static final Weights SWEEP = new Weights(1_500, 6_000, 3);
    private static final Weights DETECTOR = new Weights(15_000, 40_000, 200);
    /** The further work of a visit that the detector records. */
    private static final long RECORD = 1_000;

    private long swept;
    private long sweptWork;
    private long sweptSize;
    private long examined;
    private long examinedSize;
    private long visits;
    private long records;

    /** The work of a step, of a packet, and of an access or call in checked code. */
    private record Weights(long step, long packet, long visit) {
        long ofStepsAndPackets(RunResult run) {
            return step * run.steps() + packet * count(run, CounterNames.PACKETS);
        }
    }

    /** Returns the part of the detector's work for a seed that the sweep's run of it shows. */
    static long sizeOf(RunResult run) {
        return DETECTOR.ofStepsAndPackets(run);
    }

    private static long count(RunResult run, String counter) {
        return run.counters().getOrDefault(counter, 0L);
    }

    /** Adds a run of the sweep. */
    void addSwept(RunResult run) {
        swept++;
        sweptWork += SWEEP.ofStepsAndPackets(run);
        sweptSize += sizeOf(run);
    }

    /** Adds a run of the detector. */
    void addExamined(RunResult run) {
        examined++;
        examinedSize += sizeOf(run);
        visits += count(run, CounterNames.DETECTOR_VISITS);
        records += count(run, CounterNames.DETECTOR_RECORDS);
    }

    /** Returns the detector's expected work for a seed of this size. Until it has counted the accesses of a run, they double the work. */
    long estimate(long size) {
        return size + (examined == 0 ? size : memoryWork() / examined);
    }

    private long memoryWork() {
        return DETECTOR.visit * visits + RECORD * records;
    }

    /** Returns the work that is left, which may be negative. */
    long remaining() {
        long sweep = sweptWork + SWEEP.visit * swept * (visits / Math.max(1, examined));
        long meanSize = Math.max(DETECTOR.step, sweptSize / Math.max(1, swept));
        long minimum = Math.min(MINIMUM, MINIMUM_SIZE / meanSize * estimate(meanSize));
        return Math.max(minimum, sweep / SHARE_DIVISOR - JVM) - examinedSize - memoryWork();
    }

    /** Returns the number of seeds that may run with stale reads, if they are like those that the detector has run. They get the minimum again. */
    long staleSeeds() {
        return Math.max(MINIMUM, remaining()) * examined / Math.max(1, examinedSize + memoryWork());
    }

    /** Returns the percentage of the visits that the detector has recorded, rounded down. */
    long recordedPercent() {
        return visits == 0 ? 100 : 100 * records / visits;
    }
}
