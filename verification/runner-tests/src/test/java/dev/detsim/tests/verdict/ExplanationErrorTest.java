package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An error while detsim replays or shrinks a failure changes no verdict, and the output names both the failure and the error. */
class ExplanationErrorTest {
    @TempDir
    Path home;

    @Test
    void theFailureIsReportedWithTheError() throws Exception {
        var result = Build.of(home, Samples.class, "fails").run().expect("fails", FAILED);

        assertThat(result.console()).containsSubsequence("seed 1 failed: ", "order 7 is missing", "reproduce: ",
                "detsim.seed=1",
                "detsim could not explain this failure", "NoClassDefFoundError: Replay",
                "Incomplete stage: replay, because detsim failed with");
        assertThat(result.failures("fails")).singleElement().extracting(failure -> failure.text("headline")).asString()
                .contains("order 7 is missing");
    }

    @Test
    void aFullDiskIsNotCalledABugOfDetsim() throws Exception {
        var result = Build.of(home, Samples.class, "failsOnAFullDisk").run().expect("failsOnAFullDisk", FAILED);

        assertThat(result.console())
                .contains("order 7 is missing", "could not explain this failure in full: cannot write",
                        "No space left on device")
                .doesNotContain("Please report");
    }

    static class Samples {
        @Simulation(seeds = 1)
        void failsOnAFullDisk() {
            throw new BreaksReplay(true);
        }

        @Simulation(seeds = 3)
        void fails(Sim sim) {
            if (sim.seed() == 1) {
                throw new BreaksReplay(false);
            }
        }
    }

    /** Throws an error into the replay. */
    private static final class BreaksReplay extends AssertionError {
        private static final long serialVersionUID = 1L;

        private final boolean isDiskFull;

        BreaksReplay(boolean isDiskFull) {
            super("order 7 is missing");
            this.isDiskFull = isDiskFull;
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            if (StackWalker.getInstance().walk(
                    frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".Replayer")))) {
                if (isDiskFull) {
                    throw new UncheckedIOException("cannot write", new IOException("No space left on device"));
                }
                throw new NoClassDefFoundError("Replay");
            }
            return super.getStackTrace();
        }
    }
}
