package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One plan of a Spring application with PostgreSQL replays exactly, in JVMs that compete for the processors. */
class SpringReplayTest {
    private static final String MARK = "run: ";

    @Test
    void replaysInOneJvmAreTheRecordedRun(@TempDir Path directory) throws IOException {
        assertReplays(directory, 1, 2);
    }

    @LongTest(quickForm = "replaysInOneJvmAreTheRecordedRun")
    @Test
    void everyReplayIsTheRecordedRun(@TempDir Path directory) throws IOException {
        assertReplays(directory, Integer.getInteger("replay.jvms", 20), 10);
    }

    private static void assertReplays(Path directory, int jvms, int replaysPerJvm) throws IOException {
        Path plan = directory.resolve("shop.plan");
        String recorded = run(Simulator.seed(0).planTo(plan));
        assertThat(Files.readString(plan)).contains("kill");
        assertThat(run(Simulator.seed(1))).isNotEqualTo(recorded);

        List<String> replays = IntStream.range(0, jvms).boxed()
                .gather(Gatherers.mapConcurrent(Runtime.getRuntime().availableProcessors(),
                        _ -> inNewJvm(plan, replaysPerJvm)))
                .flatMap(List::stream).toList();

        assertThat(replays).hasSize(jvms * replaysPerJvm).containsOnly(recorded);
    }

    private static String run(Simulator simulator) {
        RunResult run = simulator.watchdog(Duration.ofMinutes(2)).run(SpringShop::simulate);
        return MARK + run.steps() + " steps, " + run.nanos() + " ns, trace hash " + Long.toHexString(run.hash());
    }

    private static List<String> inNewJvm(Path plan, int replays) {
        var jvm = AnotherJvm.of(SpringReplayTest.class, plan.toString(), Integer.toString(replays)).withOwnOptions()
                .options("-ea");
        // Spring reads all system properties, including those that Maven has set.
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> !name.matches("(java|jdk|sun|surefire)\\..*"))
                .forEach(name -> jvm.options("-D" + name + "=" + System.getProperty(name)));
        try {
            return jvm.run().succeeded().stream().filter(line -> line.startsWith(MARK)).toList();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static void main(String[] args) throws IOException {
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            System.out.println(run(Simulator.plan(Path.of(args[0]))));
        }
    }
}
