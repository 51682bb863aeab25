package dev.detsim.programs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A known bug excuses only its own failure, at about its own rate. */
class KnownBugsTest {
    private static final String UNCAUGHT =
            ProgramRuns.FAILED + "dev.detsim.UncaughtError: uncaught exception in thread main of node machine: ";
    private static final String TORN = UNCAUGHT + "jetbrains.exodus.ExodusException: Unexpected root page type: -128";

    private static ProgramRun run(String program, String result) {
        return new ProgramRun(program, 0, result, "");
    }

    @Test
    void bothSymptomsOfTheTornCommitAreKnown() {
        assertThat(KnownBugs.in(List.of(run("Xodus", "[1, 2]"), run("Xodus", TORN)))).containsExactly(1);
        assertThat(KnownBugs.in(List.of(run("Xodus", UNCAUGHT + "jetbrains.exodus.log.DataCorruptionException: "
                + "Unexpected loggable type: -128, address = 975, file = 00000000000.xd")))).containsExactly(0);
    }

    @Test
    void aLogFileThatStartsWithZerosIsKnownInOneOfTwoSeeds() {
        var zeros = run("Xodus", UNCAUGHT + "jetbrains.exodus.ExodusException: Bad compressed number");

        assertThat(KnownBugs.in(List.of(run("Xodus", "[1, 2]"), zeros))).containsExactly(1);
        assertThat(KnownBugs.in(List.of(zeros, zeros))).isEmpty();
    }

    @Test
    void otherFailuresAreNotKnown() {
        assertThat(List.of(run("Tape", TORN), run("Xodus", TORN.replace("-128", "7")),
                run("Xodus", UNCAUGHT + "org.opentest4j.AssertionFailedError: [after 7 changes and a loss of power]"),
                run("Xodus", TORN + ", " + ProgramRuns.LEFTOVER + "machine/main")))
                .allSatisfy(run -> assertThat(KnownBugs.in(List.of(run))).isEmpty());
    }

    @Test
    void theSameFailureInManySeedsIsNotKnown() {
        assertThat(KnownBugs.in(Collections.nCopies(10, run("Xodus", TORN)))).isEmpty();
    }
}
