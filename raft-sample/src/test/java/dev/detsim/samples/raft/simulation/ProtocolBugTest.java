package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The sample's own simulation, with its default faults, finds each protocol bug within a few hundred seeds. */
class ProtocolBugTest {
    /** About one seed in 20 finds the rarest bug. */
    private static final int SEEDS = 500;

    @ParameterizedTest
    @EnumSource
    void editStillFitsTheSource(ProtocolBug bug) throws IOException {
        assertThat(bug.source()).isNotEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void isFound(ProtocolBug bug, @TempDir Path classes) throws Exception {
        bug.compileTo(classes);

        var failure = AnotherJvm.of(ProtocolBugTest.class, Integer.toString(SEEDS)).withAgent()
                .classPath(classes + File.pathSeparator + System.getProperty("java.class.path")).run().succeeded()
                .stream()
                .filter(line -> line.matches("seed \\d+ failed: .*")).findFirst();

        System.out.println(bug + ": " + failure.orElse("not found"));
        assertThat(failure).isPresent();
    }

    /** Prints the first failing seed of the sample's simulation. The engine would also replay it in another JVM, as {@link PlantedBugTest} checks. */
    public static void main(String[] args) throws NoSuchMethodException {
        var timeLimit = RaftSimulationTest.class.getDeclaredMethod("keepsPromises", Sim.class)
                .getAnnotation(Simulation.class).timeLimit();
        LongStream.range(0, Long.parseLong(args[0]))
                .mapToObj(seed -> Simulator.seed(seed).named(RaftSimulationTest.class.getName() + ".keepsPromises")
                        .timeLimit(Duration.parse("PT" + timeLimit))
                        .result(sim -> new RaftSimulationTest().keepsPromises(sim)))
                .filter(run -> !run.passed()).findFirst()
                .ifPresent(run -> System.out.println("seed " + run.seed() + " failed: " + run.failure().orElseThrow()));
    }
}
