package dev.detsim.tests.races;

import static dev.detsim.tests.races.Runs.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Programs that are right in each order of their steps, and wrong by the memory model: fields are not volatile that should be. */
class StaleReads {
    private static final int SEEDS = 100;
    private static final RaceRules STALE = new RaceRules(RaceRules.Mode.STALE, List.of());

    private static long failing(SimBody program, RaceRules rules) {
        return IntStream.range(0, SEEDS).filter(seed -> Worlds.run(RunOptions.of(seed).limited(Duration.ofSeconds(5))
                .watched(Duration.ofSeconds(1)).racing(rules), program).failure().isPresent()).count();
    }

    /** The wrong one fails under some seeds, and under none if each read sees the latest write. */
    private static void assertFound(SimBody wrong, SimBody right) {
        assertThat(failing(wrong, RaceRules.NOTICE)).isZero();
        assertThat(failing(wrong, STALE)).isBetween(1L, SEEDS - 1L);
        assertThat(failing(right, STALE)).isZero();
    }

    /** Of two threads that announce themselves and look for the other one, at least one sees the other: if the fields are volatile. */
    private static final class Doors {
        private int a;
        private int b;
        private volatile int orderedA;
        private volatile int orderedB;
        private int seenByA;
        private int seenByB;
    }

    @Test
    void twoThreadsMissEachOther() {
        assertFound(_ -> {
            var doors = new Doors();
            both(() -> {
                doors.a = 1;
                doors.seenByA = doors.b;
            }, () -> {
                doors.b = 1;
                doors.seenByB = doors.a;
            });
            assertThat(doors.seenByA + doors.seenByB).isPositive();
        }, _ -> {
            var doors = new Doors();
            both(() -> {
                doors.orderedA = 1;
                doors.seenByA = doors.orderedB;
            }, () -> {
                doors.orderedB = 1;
                doors.seenByB = doors.orderedA;
            });
            assertThat(doors.seenByA + doors.seenByB).isPositive();
        });
    }

    /** A value, and whether it is there. */
    private static final class Box {
        private String text = "none";
        private long number = 1;
        private double share = 1;
        private boolean isFull;
        private volatile boolean isReady;

        void fill() {
            text = "full";
            number = 2;
            share = 2;
            isFull = true;
            isReady = true;
        }

        String look() {
            return text + number + share;
        }
    }

    @Test
    void fullBoxIsSeenHalfEmpty() {
        assertFound(_ -> {
            var box = new Box();
            both(box::fill, () -> assertThat(box.isFull ? box.look() : "full22.0").isEqualTo("full22.0"));
        }, _ -> {
            var box = new Box();
            both(box::fill, () -> assertThat(box.isReady ? box.look() : "full22.0").isEqualTo("full22.0"));
        });
    }
}
