package dev.detsim.samples.raft.simulation;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.samples.raft.client.ClientTiming;
import dev.detsim.samples.raft.core.Limits;
import dev.detsim.samples.raft.core.Timing;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * The configuration and the load of one seed of {@link RaftScenario}. Each seed has another combination (swarm testing, Groce et al. 2012).
 *
 * <p>Bugs need elections, lagging followers, snapshots and retries, while a healthy cluster that replicates one entry after another only costs
 * steps. Most seeds therefore have few operations, frequent faults, and limits so small that a short log reaches them. Each list also has the
 * default, or a heavy load, so that no case is out of reach. A value that is listed twice is twice as likely.
 *
 * @param operations     the number of operations of each client
 * @param hasLongKeys    whether a key is longer than a disk sector
 */
record Shape(int servers, Timing timing, Limits limits, int operations, int keys, boolean hasLongKeys,
        ClientTiming clientTiming, Faults faults) {
    /** One seed in so many allows a long outage, which takes as many steps as the rest of its run. */
    private static final int LONG_OUTAGE_RARITY = 8;

    /** Returns the shape of a seed. It does not depend on the run, so it stays the same while a failure is shrunk. */
    static Shape of(long seed) {
        var random = new SplittableRandom(seed).split();
        return new Shape(oneOf(random, List.of(3, 5)), timing(random), limits(random),
                oneOf(random, List.of(15, 15, 30, 30, 60, 60, 100, 200)), oneOf(random, List.of(1, 1, 2, 4)),
                oneOf(random, List.of(true, true, true, false)), clientTiming(random), faults(random));
    }

    /**
     * Rare heartbeats save steps, and one late heartbeat then starts an election. Frequent ones make a candidate repeat its requests. Similar
     * election timeouts make candidates compete, and a short RPC timeout leaves requests in flight that their sender has given up.
     */
    private static Timing timing(RandomGenerator random) {
        return oneOf(random, List.of(Timing.DEFAULT, Timing.ofMillis(100, 150, 300, 150),
                Timing.ofMillis(100, 120, 180, 150), Timing.ofMillis(40, 100, 130, 200),
                Timing.ofMillis(50, 120, 180, 60)));
    }

    /** Small batches let a follower acknowledge a part of the leader's log, as in Figure 8. */
    private static Limits limits(RandomGenerator random) {
        return new Limits(oneOf(random, List.of(1, 2, 4, Limits.DEFAULT.batchEntries())),
                oneOf(random, List.of(2, 5, 20, Limits.DEFAULT.snapshotEntries())));
    }

    /** Short timeouts cause retries and unknown outcomes. A short backoff reaches a new leader early, but opens many connections. */
    private static ClientTiming clientTiming(RandomGenerator random) {
        return new ClientTiming(millis(random, List.of(500, 2000)), millis(random, List.of(40, 100, 300)),
                millis(random, List.of(20, 80, 80)));
    }

    /** With a quorum of one, a majority can fail at once. Nothing may be answered then, but what was promised still holds. */
    private static Faults faults(RandomGenerator random) {
        Faults faults = Faults.swarm().with(FaultKind.DISK_ERROR)
                .pace(millis(random, List.of(40, 40, 150)), millis(random, List.of(150, 150, 300, 600)))
                .quorum(oneOf(random, List.of(Faults.MAJORITY, 1)));
        return random.nextInt(LONG_OUTAGE_RARITY) == 0 ? faults.withLongOutages() : faults;
    }

    private static Duration millis(RandomGenerator random, List<Integer> choices) {
        return Duration.ofMillis(oneOf(random, choices));
    }

    private static <T> T oneOf(RandomGenerator random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
