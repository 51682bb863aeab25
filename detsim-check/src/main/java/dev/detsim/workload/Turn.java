package dev.detsim.workload;

import java.util.SplittableRandom;

/**
 * The place of a task in a workload. It depends on nothing that happens in the run, so removing one task does not change the others.
 *
 * @param client the index of the client
 * @param round the number of turns that the client had before this one
 * @param unique a positive number that no other turn has
 * @param seed the origin of all random numbers of the run
 * @param random the random numbers that only this turn gets
 */
record Turn(int client, int round, long unique, long seed, SplittableRandom random) {

    Turn(int client, int round, long unique, long seed) {
        this(client, round, unique, seed, generator(seed, unique));
    }

    /** Returns a new generator whose numbers are the same for all turns of the round. */
    SplittableRandom ofRound() {
        return generator(seed, -1L - round);
    }

    /** Returns a new generator whose numbers are the same for all turns. */
    SplittableRandom ofRun() {
        return generator(seed, 0);
    }

    private static SplittableRandom generator(long seed, long stream) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + stream);
    }
}
