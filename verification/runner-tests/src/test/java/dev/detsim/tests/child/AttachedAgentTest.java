package dev.detsim.tests.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If a JVM attaches the agent at run time, so do the JVMs that it forks. */
@Tag("slow")
class AttachedAgentTest {
    static final class Racy {
        private int count;

        public static void main(String[] args) {
            SeedSweep.seeds(2).run(_ -> {
                if (System.getProperty("dev.detsim.seesRaces") != null) {
                    throw new AssertionError("the run can tell the detector's JVM from others");
                }
                var shared = new Racy();
                var other = Thread.ofPlatform().start(() -> shared.count++);
                shared.count++;
                other.join();
                System.out.println(shared.count);
            });
        }
    }

    @Test
    void dataRacesAreDetected() throws Exception {
        assertThat(String.join("\n", AnotherJvm.run(List.of(), Racy.class, List.of()).succeeded()))
                .contains("attaching", "data race", "Racy.count");
    }
}
