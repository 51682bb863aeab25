package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import java.util.function.BooleanSupplier;

/** Checks pairs of programs: a correct one that must not be reported, and a racy counterpart that must be. */
final class Pairs {
    private static final int SEEDS = 4;

    private Pairs() {
    }

    /** A program in two versions. */
    interface Program {
        void run(boolean racy) throws Exception;
    }

    /** The work of one thread. */
    interface Work {
        void run() throws Exception;
    }

    /** Plain memory that threads share. */
    static final class Box {
        int value;

        void add() {
            value++;
        }
    }

    /** Asserts that only the racy version is reported, and that the memory in the report ends with this name. */
    static void assertOnlyRacyIsReported(String memory, Program program) {
        for (int seed = 0; seed < SEEDS; seed++) {
            assertThat(Runs.run(seed, _ -> program.run(false)).races()).as("correct version").isEmpty();
        }
        assertThat(Runs.races(_ -> program.run(true))).as("racy version").extracting(Race::memory).isNotEmpty()
                .allSatisfy(name -> assertThat(name).endsWith(memory));
    }

    /** Runs both in two threads. The second begins after the first has finished, but only time orders them. */
    static void inTurn(Work first, Work second) throws InterruptedException {
        both(first, () -> {
            Thread.sleep(60_000);
            second.run();
        });
    }

    /** Runs both in two threads. */
    static void both(Work one, Work other) throws InterruptedException {
        Runs.both(unchecked(one), unchecked(other));
    }

    static Runnable unchecked(Work work) {
        return () -> {
            try {
                work.run();
            } catch (Exception unexpected) {
                throw new AssertionError(unexpected);
            }
        };
    }

    /** Polls, so that no wake-up orders the threads. */
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(1_000);
        }
    }

    /** One thread publishes a change and another waits for it. The racy version makes the change after it has published. */
    static void handOver(boolean racy, Work publish, BooleanSupplier isPublished) throws InterruptedException {
        var box = new Box();
        inTurn(() -> {
            if (racy) {
                publish.run();
                box.add();
            } else {
                box.add();
                publish.run();
            }
        }, () -> {
            await(isPublished);
            box.add();
        });
    }
}
