package dev.detsim.tests.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Strike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every plan that a real run writes can be read back, and means the same. {@code -Dplans.seeds} sets the seeds for each program. */
@Tag("slow")
class WrittenPlansTest {
    private static final int SEEDS = Integer.getInteger("plans.seeds", 4);
    private final Path file;

    WrittenPlansTest(@TempDir Path directory) {
        file = directory.resolve("run.plan");
    }

    static IntStream programs() {
        return IntStream.range(0, OddPrograms.NAMES.size());
    }

    @ParameterizedTest
    @MethodSource("programs")
    void readsBack(int program) throws Exception {
        String name = OddPrograms.NAMES.get(program);
        SimBody body = OddPrograms.named(name);
        List<Strike> checked = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            checked.addAll(check(RunOptions.of(seed).named(name).heldUp(Delays.ALWAYS), body));
        }
        assertThat(checked).as("faults and delays that are named by their code").isNotEmpty();
    }

    private List<Strike> check(RunOptions options, SimBody body) throws IOException {
        RunResult first = Worlds.run(options.planWrittenTo(file.toString()), body);
        SavedPlan saved = SavedPlan.parse(EditedText.read(file));
        assertThat(saved.origin()).isEqualTo(SavedPlan.Origin.UNCHANGED);
        assertThat(saved.plan().test()).isEqualTo(PlanText.test(options.plan().test()));
        assertReadsBack(saved.plan());

        // The runner also restores the exact name of the test, from which the random numbers are derived.
        RunResult replay = Worlds.run(RunOptions.of(saved.plan()).named(options.plan().test()).recorded(), body);
        assertThat(replay.hash()).as("the replay of seed %d", options.seed()).isEqualTo(first.hash());
        assertThat(replay.failure()).get().isInstanceOf(RuntimeException.class)
                .matches(saved.plan().failure().orElseThrow()::matches);

        List<Strike> strikes = replay.recording().strikes();
        assertReadsBack(saved.plan().struck(byPlace(strikes, FaultEvent.class))
                .scheduled(saved.plan().threads().delayed(Optional.of(byPlace(strikes, Delay.class)))));
        return strikes;
    }

    /** Returns faults or delays in the form that shrinking writes into a minimal plan. */
    private static <T> List<T> byPlace(List<Strike> strikes, Class<T> kind) {
        return strikes.stream().map(Strike::byPlace).filter(kind::isInstance).map(kind::cast).toList();
    }

    private void assertReadsBack(RunPlan plan) throws IOException {
        Files.writeString(file, PlanText.of(plan));
        assertThat(PlanText.parse(EditedText.read(file))).isEqualTo(plan);
    }
}
