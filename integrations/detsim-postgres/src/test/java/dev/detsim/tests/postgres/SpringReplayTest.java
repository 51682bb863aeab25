package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan of a Spring application with PostgreSQL replays exactly, in JVMs that compete for the processors. */
@Tag("proof")
class SpringReplayTest {
    private static final int JVMS = Integer.getInteger("replay.jvms", 20);
    private static final int REPLAYS_PER_JVM = 10;
    private static final String MARK = "run: ";

    @Test
    void everyReplayIsTheRecordedRun(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("shop.plan");
        String recorded = run(Simulator.seed(0).planTo(plan));
        assertThat(Files.readString(plan)).contains("kill");
        assertThat(run(Simulator.seed(1))).isNotEqualTo(recorded);

        List<String> replays = IntStream.range(0, JVMS).boxed()
                .gather(Gatherers.mapConcurrent(Runtime.getRuntime().availableProcessors(), _ -> inNewJvm(plan)))
                .flatMap(List::stream).toList();

        assertThat(replays).hasSize(JVMS * REPLAYS_PER_JVM).containsOnly(recorded);
    }

    private static String run(Simulator simulator) {
        RunResult run = simulator.watchdog(Duration.ofMinutes(2)).run(SpringShop::simulate);
        return MARK + run.steps() + " steps, " + run.nanos() + " ns, trace hash " + Long.toHexString(run.hash());
    }

    private static List<String> inNewJvm(Path plan) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // Spring reads all system properties, including those that Maven has set.
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> !name.matches("(java|jdk|sun|surefire)\\..*"))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(List.of("-ea", "-cp", System.getProperty("java.class.path"), SpringReplayTest.class.getName(),
                plan.toString()));
        try {
            Process jvm = new ProcessBuilder(command).redirectErrorStream(true).start();
            List<String> output = jvm.inputReader().lines().toList();
            assertThat(jvm.waitFor()).as(() -> String.join("\n", output)).isZero();
            return output.stream().filter(line -> line.startsWith(MARK)).toList();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static void main(String[] args) throws IOException {
        for (int i = 0; i < REPLAYS_PER_JVM; i++) {
            System.out.println(run(Simulator.plan(Path.of(args[0]))));
        }
    }
}
