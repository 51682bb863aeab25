package dev.detsim.tests.command;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The pipes and handles of simulated helper programs against those of the machine. */
@EnabledOnOs(OS.LINUX)
class PipesAndHandlesTwinsTest {
    private static final int PIPE = 65_536;

    private static Process print(int bytes) throws IOException {
        return new ProcessBuilder("sh", "-c", "echo " + "x".repeat(bytes - 1)).start();
    }

    @TwinTest(seeds = 2)
    void outputThatFitsIntoThePipeNeedsNoReader(Seen seen) throws Exception {
        Process process = print(PIPE);
        seen.answer(process.waitFor() + " " + process.getInputStream().readAllBytes().length);
    }

    @TwinTest(seeds = 2)
    void aProgramLivesUntilTheRestOfItsOutputFits(Seen seen) throws Exception {
        Process process = print(100_000);
        seen.answer(process.getInputStream().read() + " " + process.waitFor(0, TimeUnit.SECONDS));
        seen.answer(process.getInputStream().readNBytes(40_000).length + " " + process.waitFor(1, TimeUnit.MINUTES));
        seen.answer(process.getInputStream().readAllBytes().length + " " + process.exitValue());
    }

    @TwinTest(seeds = 2)
    void closingAFullPipeEndsTheProgram(Seen seen) throws Exception {
        Process process = print(100_000);
        process.getInputStream().close();
        seen.answer(process.waitFor());
    }

    @TwinTest(seeds = 2)
    void aHandleFollowsItsProgram(Seen seen) throws Exception {
        Process process = print(100_000);
        ProcessHandle handle = process.toHandle();
        ProcessHandle self = ProcessHandle.current();
        seen.answer(process.getInputStream().read() + " " + process.info().startInstant().isPresent() + " "
                + handle.info().command().orElseThrow().endsWith("sh"));
        for (int i = 0; i < 2; i++) {
            seen.answer(handle.isAlive() + " " + (handle.pid() == process.pid()) + " "
                    + handle.parent().map(self::equals) + " " + ProcessHandle.of(process.pid()).map(handle::equals));
            seen.answer(self.children().anyMatch(handle::equals) + " " + self.descendants().anyMatch(handle::equals)
                    + " " + ProcessHandle.allProcesses().anyMatch(handle::equals));
            seen.answer(process.children().count() + " " + process.descendants().count() + " "
                    + process.info().command().isPresent() + " " + (self.compareTo(handle) != 0));
            var ended = handle.onExit();
            seen.answer(handle.destroyForcibly() + " " + ended.get().equals(handle) + " " + process.waitFor());
        }
    }

    @TwinTest(seeds = 2)
    void aHandleTerminatesItsProgram(Seen seen) throws Exception {
        Process process = print(100_000);
        seen.answer(process.getInputStream().read() + " " + process.toHandle().supportsNormalTermination() + " "
                + process.toHandle().destroy() + " " + process.waitFor());
    }
}
