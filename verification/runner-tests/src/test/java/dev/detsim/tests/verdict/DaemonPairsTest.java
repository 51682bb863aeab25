package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Option.AMPLE_BUDGET;
import static dev.detsim.tests.verdict.Option.FALLBACK;
import static dev.detsim.tests.verdict.Option.PROVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.DaemonProcesses;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Combines a daemon with each search and each option of {@link OptionPairsTest}. */
@Tag("slow")
class DaemonPairsTest {
    @Test
    void allOutputsAgreeWithTheTruth(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        var table = new PairsTable(home);
        table.runEarlierBuild();
        table.useDaemons();
        try {
            table.run(true,
                    List.of(EnumSet.complementOf(EnumSet.of(AMPLE_BUDGET, PROVE)), EnumSet.of(PROVE, FALLBACK)));
            assertThat(home.resolve("detsim")).as("the files of daemons").isNotEmptyDirectory();
        } finally {
            DaemonProcesses.endAll(home);
        }
        table.assertAgreement();
    }
}
