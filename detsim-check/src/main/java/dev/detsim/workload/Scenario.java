package dev.detsim.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An arrangement of a workload's turns with so few schedules that a search can run them all. The turns run one at a time, except in the middle
 * of the workload. There one client, the leader, wakes a few others just before its turn. No turn is left out, because the test may count them.
 *
 * <p>With two such clients and one preemption, only the leader can be preempted. The turns of the other client then add no schedules, so it
 * often gets many: they can change the object thoroughly while the leader is in the middle of a call.
 *
 * <p>Saved plans name a scenario by its number, so the choices for a seed and a number must not change.
 */
final class Scenario {
    /** Maximum number of concurrent turns of the last concurrent client. */
    private static final int MOST_TURNS = 6;
    /** Each further concurrent client, and each further turn of one but the last, makes a scenario this many times as rare. */
    private static final int RARITY = 6;

    /** The origin of the random numbers of the turns. */
    final long seed;
    private final Options options;
    private final int leader;
    /** The concurrent turns of each client, beginning with the leader. */
    private final List<Window> windows = new ArrayList<>();
    /** Timers are not exact, so only a latch makes the other clients ready while the leader runs. */
    private final CountDownLatch leaderHasStarted = new CountDownLatch(1);

    /** The rounds from {@code first} up to but excluding {@code end}. */
    private record Window(int first, int end) {
    }

    Scenario(long seedOfRun, int number, Options options) {
        this.options = options;
        var random = new SplittableRandom(new SplittableRandom(seedOfRun).nextLong() + number).split();
        seed = random.nextLong();
        leader = random.nextInt(options.clients);
        int concurrent = rarelyMore(random, 2, options.clients);
        int mostTurns = Math.min(MOST_TURNS, options.operations);
        // Short preparations are more frequent, because many bugs need a nearly empty object.
        double preparation = StrictMath.pow(random.nextDouble(), 2) * options.operations;
        for (int i = 1; i <= options.clients; i++) {
            int turns = i < concurrent ? rarelyMore(random, 1, mostTurns)
                    : i == concurrent ? 1 + random.nextInt(mostTurns) : 0;
            int first = Math.min(options.operations - turns, (int) (preparation + random.nextDouble()));
            windows.add(new Window(first, first + turns));
        }
    }

    private static int rarelyMore(SplittableRandom random, int usual, int most) {
        int count = Math.min(usual, most);
        while (count < most && random.nextInt(RARITY) == 0) {
            count++;
        }
        return count;
    }

    /** Returns the start of a turn, in rounds. A concurrent turn starts even if shrinking has removed the leader. */
    double start(Turn turn) {
        long turns = (long) options.clients * options.operations;
        long slot = isConcurrent(turn) ? turns + (turn.client() == leader ? 1 : 2)
                : turn.unique() + (turn.round() < windowOf(turn).first ? 0 : turns + 2);
        return (double) slot * options.operations / (2 * turns + 3);
    }

    /** Waits for the start of a turn, which is in so many nanoseconds unless the leader brings it forward. */
    void await(Turn turn, long nanos) throws InterruptedException {
        if (!isConcurrent(turn)) {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } else if (!leaderHasStarted.await(nanos, TimeUnit.NANOSECONDS)) {
            leaderHasStarted.countDown();
        }
    }

    private boolean isConcurrent(Turn turn) {
        return turn.round() >= windowOf(turn).first && turn.round() < windowOf(turn).end;
    }

    private Window windowOf(Turn turn) {
        return windows.get(Math.floorMod(turn.client() - leader, options.clients));
    }
}
