package dev.detsim.tests.budget;

import dev.detsim.api.Detsim;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Plain tests that fail in certain seeds. */
public final class PlainBudgetSamples {
    /** Its test has two bugs. */
    public static class OneTest {
        @Test
        void hasTwoBugs() {
            failIn(0, "the early bug");
            failIn(50, "the late bug");
        }
    }

    /** Its second test has only a late bug. */
    public static final class TwoTests extends OneTest {
        @Test
        void failsLate() {
            failIn(50, "the late bug");
        }
    }

    /** In seed 1, its first test fails and its second one never ends. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    public static final class FailsAndLoops {
        @Test
        void first() {
            failIn(1, "the bug");
        }

        @Test
        void second() throws InterruptedException {
            if (seed() == 1) {
                LoopingSamples.forever();
            }
        }
    }

    private static void failIn(long seed, String message) {
        if (seed() == seed) {
            throw new AssertionError(message);
        }
    }

    private static long seed() {
        return Long
                .parseLong(Pattern.compile("\\d+").matcher(Detsim.where()).results().findFirst().orElseThrow().group());
    }
}
