package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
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

    static class Samples {
        @Simulation(seeds = 3)
        void fails(Sim sim) {
            if (sim.seed() == 1) {
                throw new BreaksReplay();
            }
        }
    }

    /** Throws an error into the replay. */
    private static final class BreaksReplay extends AssertionError {
        private static final long serialVersionUID = 1L;

        BreaksReplay() {
            super("order 7 is missing");
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            if (StackWalker.getInstance().walk(
                    frames -> frames.anyMatch(frame -> frame.getClassName().endsWith(".Replayer")))) {
                throw new NoClassDefFoundError("Replay");
            }
            return super.getStackTrace();
        }
    }
}
