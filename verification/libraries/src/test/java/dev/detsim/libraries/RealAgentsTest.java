package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.RewriteGaps;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents that cannot do their work in a simulation are named, whether they start before or after detsim's. */
@Tag("slow")
class RealAgentsTest {
    private static final String OPEN_TELEMETRY = "-javaagent:target/agents/opentelemetry-javaagent.jar";
    private static final List<String> NO_EXPORT =
            List.of("-Dotel.traces.exporter=none", "-Dotel.metrics.exporter=none", "-Dotel.logs.exporter=none");

    /** Runs one seed twice, and prints the outcome. */
    static final class OneSeed {
        private OneSeed() {
        }

        public static void main(String[] args) {
            var first = Worlds.run(RunOptions.of(1), _ -> work());
            var second = Worlds.run(RunOptions.of(1), _ -> work());
            System.out.println(first.failure().map(Throwable::getMessage).orElse("passed") + ", replays: "
                    + (first.hash() == second.hash()));
            RewriteGaps.all().forEach(System.out::println);
        }

        private static void work() throws Exception {
            try (var pool = Executors.newScheduledThreadPool(2)) {
                pool.submit(() -> System.out.println(new Object().hashCode())).get();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void blockHoundRunsAndIsSaidToSeeNothing(boolean isFirst) throws Exception {
        assertThat(run("-javaagent:target/agents/blockhound.jar", isFirst,
                List.of("-XX:+AllowRedefinitionToAddDeleteMethods")))
                .contains("passed, replays: true", "BlockHound sees no blocking call").doesNotContain("[Byte Buddy]");
    }

    /** Loads a JDK class outside a simulation, on a thread that must not block. */
    static final class NonBlockingLoad {
        private NonBlockingLoad() {
        }

        public static void main(String[] args) throws Exception {
            Object builder = Class.forName("reactor.blockhound.BlockHound").getMethod("builder").invoke(null);
            Predicate<Thread> isNonBlocking = thread -> thread.getName().equals("loop");
            UnaryOperator<Predicate<Thread>> only = _ -> isNonBlocking;
            builder.getClass().getMethod("nonBlockingThreadPredicate", Function.class).invoke(builder, only);
            builder.getClass().getMethod("install").invoke(builder);
            var load = new FutureTask<>(() -> Class.forName("java.util.concurrent.ConcurrentSkipListSet", false, null));
            new Thread(load, "loop").start();
            System.out.println(load.get().getSimpleName() + " " + Worlds.run(RunOptions.of(1), _ -> {}).failure());
        }
    }

    @Test
    void theAgentWritesNoFileOnAThreadThatBlockHoundWatches(@TempDir Path cache) throws Exception {
        assertThat(AnotherJvm.of(NonBlockingLoad.class)
                .options(AnotherJvm.detsimAgent(), "-XX:+AllowRedefinitionToAddDeleteMethods")
                .classPath(System.getProperty("java.class.path") + File.pathSeparator + "target/agents/blockhound.jar")
                .environment(Map.of("DETSIM_AGENT_CACHE", cache.toString())).run().succeeded())
                .contains("ConcurrentSkipListSet Optional.empty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void openTelemetryIsRefusedWithTheWayOut(boolean isFirst) throws Exception {
        assertThat(run(OPEN_TELEMETRY, isFirst, NO_EXPORT))
                .contains("OpenTelemetry's Java agent is not simulated", "-Dotel.javaagent.enabled=false");
        assertThat(run(OPEN_TELEMETRY, isFirst, List.of("-Dotel.javaagent.enabled=false")))
                .contains("passed, replays: true");
    }

    private static String run(String agent, boolean isFirst, List<String> options) throws Exception {
        var agents = List.of(agent, AnotherJvm.detsimAgent());
        return String.join("\n", AnotherJvm.of(OneSeed.class).options(isFirst ? agents : agents.reversed())
                .options(options).run().succeeded());
    }
}
