package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.tests.bugs.Hunt;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines have as many processors as their plan or their seed says, and programs make of them what they do on a real one. */
class ProcessorsTest {
    private static final String PARALLELISM = "java.util.concurrent.ForkJoinPool.common.parallelism";
    private static final int SEEDS = 200;

    @ParameterizedTest
    @ValueSource(ints = {1, 16})
    void aWorldIsLikeAJvmWithAsMany(int number) throws Exception {
        var real = AnotherJvm.run(List.of("-XX:ActiveProcessorCount=" + number), Processors.class, List.of())
                .succeeded();
        var simulated = new ArrayList<String>();
        var run = Worlds.run(RunOptions.of(RunPlan.of(1).onProcessors(number)),
                _ -> simulated.add(Processors.described()));
        assertThat(run.failure()).isEmpty();
        assertThat(simulated).isEqualTo(real);
    }

    @Test
    void reportTellsAnUnusualNumberThatTheProgramHasSeen() {
        assertThat(told(1, () -> Runtime.getRuntime().availableProcessors())).containsExactly("sees 1 processor");
        assertThat(told(1, () -> {})).isEmpty();
        assertThat(told(4, () -> Runtime.getRuntime().availableProcessors())).isEmpty();
    }

    private static List<String> told(int number, Runnable program) {
        var run = Worlds.run(RunOptions.of(RunPlan.of(1).onProcessors(number)).recorded(), _ -> program.run());
        return run.recording().events().stream().map(TraceEvent::detail).filter(text -> text.contains("processor"))
                .toList();
    }

    @Test
    void whoTakesHalfOfThemFailsWhereThereIsOne() {
        assertThat(new Hunt("half", _ -> pool(Runtime.getRuntime().availableProcessors() / 2)).failing(SEEDS))
                .hasSizeBetween(1, SEEDS / 16);
        assertThat(new Hunt("half", _ -> pool(Math.max(1, Runtime.getRuntime().availableProcessors() / 2)))
                .failing(SEEDS)).isEmpty();
    }

    private static void pool(int threads) throws Exception {
        try (var pool = Executors.newFixedThreadPool(threads)) {
            pool.submit(() -> "done").get();
        }
    }

    @Test
    void propertyOfANodeSetsItsCommonPool() {
        World.run(1, sim -> {
            var node = World.started(sim, "n").property(PARALLELISM, "5");
            node.restart();
            assertThat(node.call(() -> ForkJoinPool.commonPool().getParallelism())).isEqualTo(5);
        });
    }
}
