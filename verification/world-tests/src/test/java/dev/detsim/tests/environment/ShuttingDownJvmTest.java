package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A signal can start the JVM's shutdown in the middle of a sweep. The seeds that still run must not fail because of it. */
class ShuttingDownJvmTest {
    @Tag("slow")
    @Test
    void aSeedRunsAsUsualWhileTheJvmShutsDown() throws Exception {
        var lines = AnotherJvm.run(AnotherJvm.agent().toList(), Program.class, List.of()).succeeded();
        assertThat(lines).filteredOn(line -> line.startsWith("result: ")).hasSize(2)
                .allMatch(line -> line.startsWith("result: passed")).containsOnly(lines.getLast());
    }

    /** Runs a seed, and then the same seed in a shutdown hook. */
    static final class Program {
        private Program() {
        }

        public static void main(String[] args) {
            runSeed();
            Runtime.getRuntime().addShutdownHook(new Thread(Program::runSeed));
        }

        private static void runSeed() {
            var result = Simulator.seed(1).result(sim -> {
                var hookRan = new CountDownLatch(1);
                sim.node("n").main(() -> Runtime.getRuntime().addShutdownHook(new Thread(hookRan::countDown))).start();
                hookRan.await();
            });
            System.out.println(
                    "result: " + result.failure().map(Object::toString).orElse("passed") + " " + result.hash());
        }
    }
}
