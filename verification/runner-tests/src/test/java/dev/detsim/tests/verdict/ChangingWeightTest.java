package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An ample budget must not end a sweep whose weight drops. The rest of a class with a fallback has no first seeds, so it starts with the
 * highest weight. Each option adds a later check that reserves a large part of the share.
 */
@Tag("slow")
@SharesJvms
class ChangingWeightTest {
    @ParameterizedTest
    @ValueSource(strings = {"enumerate=schedules:100h", "check=all"})
    void theRestOfAClassWithAFallbackGetsAllOfItsSeeds(String option, @TempDir Path home) throws Exception {
        List<String> classes = Stream.of(LateBug.class, Concurrent.class).map(Class::getName).toList();
        Build.of(home, classes).with("all=true", "budget=1000h", "seeds=40", "parallel=1", option).run()
                .expect("failsLate", FAILED);
    }

    static class LateBug {
        @Test
        void callsATool() throws Exception {
            Triggers.startProcess();
        }

        /** The seed lies beyond those that a worker starts ahead of its sweep. */
        @Test
        void failsLate() {
            assertNotEquals(39, Triggers.seed());
        }
    }

    /** Competes for the budget. */
    static class Concurrent {
        @Test
        void startsAThread() throws InterruptedException {
            Thread.ofPlatform().start(() -> {}).join();
        }
    }
}
