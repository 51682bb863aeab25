package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Delays by code site find rare races in long runs, and plans name them. */
@SharesJvms
class DelaysBySiteTest {
    private static final int SEEDS = 400;

    private static Stream<RunResult> failures(LongRun program, boolean isFixed, int seeds) {
        return LongStream.range(0, seeds).mapToObj(seed -> Worlds.run(RunOptions.of(seed), _ -> program.run(isFixed)))
                .filter(run -> !run.passed());
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void theRaceIsFoundAndItsFixPasses(LongRun program) {
        assertThat(failures(program, false, SEEDS).findFirst()).isPresent();
        assertThat(failures(program, true, 60)).isEmpty();
    }

    @Tag("slow")
    @Test
    void oneSeedInAHundredFindsARaceThatNeedsTwoDelays() {
        assertThat(failures(LongRun.FAILOVER, false, 1_000).count()).isGreaterThanOrEqualTo(10);
    }

    @Test
    void thePlanOfAFailingRunListsItsDelaysAndRepeatsIt(@TempDir Path directory) throws IOException {
        var failed = failures(LongRun.SHUTDOWN, false, SEEDS).findFirst().orElseThrow();
        var file = directory.resolve("plan.txt");
        SimBody body = _ -> LongRun.SHUTDOWN.run(false);

        var written = Worlds.run(RunOptions.of(failed.seed()).planWrittenTo(file.toString()), body);
        var plan = Files.readString(file);

        assertThat(plan).containsPattern("\\ndelay test at .+ #\\d+ in \\S+LongRun\\S+ visit 1 for \\d+ns\\n");
        assertThat(List.of(written, Worlds.run(RunOptions.of(PlanText.parse(plan)), body))).allMatch(failed::isSameAs);
    }

    /** The seeds cover delays by time and by site, and each level of {@code Delays}, whose spurious wakeups a plan must keep. */
    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void everyPlanRepeatsItsRun(Delays level, @TempDir Path directory) throws IOException {
        var file = directory.resolve("plan.txt");
        SimBody body = _ -> {
            LongRun.EXPIRY.run(true);
            for (int i = 0; i < 20; i++) {
                var waiter = Thread.currentThread();
                Thread.ofPlatform().start(() -> LockSupport.unpark(waiter));
                LockSupport.park();
            }
        };
        for (long seed = 0; seed < 16; seed++) {
            var run = Worlds.run(RunOptions.of(seed).heldUp(level).planWrittenTo(file.toString()), body);

            assertThat(Worlds.run(RunOptions.of(PlanText.parse(Files.readString(file))), body).hash())
                    .isEqualTo(run.hash());
        }
    }

    @Test
    void thePlanOfALongRunStaysSmall(@TempDir Path directory) throws IOException {
        var file = directory.resolve("plan.txt");
        SimBody body = _ -> {
            for (int i = 0; i < 50_000; i++) {
                Thread.sleep(1);
            }
        };

        var run = Worlds.run(RunOptions.of(0).planWrittenTo(file.toString()), body);

        assertThat(Files.size(file)).isLessThan(10_000);
        assertThat(Worlds.run(RunOptions.of(PlanText.parse(Files.readString(file))), body).hash())
                .isEqualTo(run.hash());
    }

    @Tag("slow")
    @Test
    void noSiteIsDelayedIfDelaysAreOff() {
        assertThat(LongStream.range(0, 20).mapToObj(
                seed -> Worlds.run(RunOptions.of(seed).heldUp(Delays.NONE).recorded(),
                        _ -> LongRun.SHUTDOWN.run(true))))
                .allSatisfy(run -> assertThat(run.events()).noneMatch(TraceEvent::isDisturbance));
    }

    @Tag("slow")
    @Test
    void shrinkingLeavesOneDelayInsideTheRace() {
        assertThatThrownBy(() -> SeedSweep.seeds(SEEDS).run(_ -> LongRun.EXPIRY.run(false))).asString()
                .containsPattern("Minimal trigger: 1 injected delay \\(shrunk from \\d+ faults and delays\\)\n"
                        + "  thread \\S+ is delayed for .* at LongRun.remove\\(");
    }
}
