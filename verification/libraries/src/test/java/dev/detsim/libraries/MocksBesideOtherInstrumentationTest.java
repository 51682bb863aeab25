package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When Mockito rewrites a class, the coverage probes and the race detector's hooks in that class must keep their meaning. */
@Tag("slow")
class MocksBesideOtherInstrumentationTest {
    @Test
    void coverageProbesDoNotBecomeSchedulingPoints(@TempDir Path directory) throws Exception {
        String jacoco = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(element -> element.contains("org.jacoco.agent-")).findFirst().orElseThrow();
        String option = "-javaagent:%s=destfile=%s,includes=dev.detsim.libraries.*".formatted(jacoco,
                directory.resolve("jacoco.exec"));

        assertThat(run(option, WithCoverage.class)).contains("unchanged");
    }

    @Test
    void aMockedJdkClassStillOrdersThreads() throws Exception {
        assertThat(run("-Ddev.detsim.seesRaces=true", WithRaceDetection.class)).containsSequence("races before: 0",
                "races after: 0", "races without the handover: 1");
    }

    private static List<String> run(String option, Class<?> main) throws Exception {
        List<String> options = Stream.concat(Stream.of(option), AnotherJvm.agent()).toList();
        return AnotherJvm.run(options, main, List.of()).succeeded();
    }

    static final class WithCoverage {
        private WithCoverage() {
        }

        @SuppressWarnings("JUnitMethodInvoked") // These tests must run again in a JVM that has the coverage agent.
        public static void main(String[] args) {
            var tests = new MockedClassesTest();
            tests.mockOfAClass();
            tests.spyOfAClassWithMonitorsAndStaticFields();
            tests.mockOfASubclass();
            tests.staticMock();
            System.out.println("unchanged");
        }
    }

    static final class WithRaceDetection {
        private int value;

        public static void main(String[] args) {
            int before = races(true);
            assertThat(mock(AtomicMarkableReference.class).isMarked()).isFalse();
            System.out.println("races before: " + before);
            System.out.println("races after: " + races(true));
            System.out.println("races without the handover: " + races(false));
        }

        private static int races(boolean handsOver) {
            RunResult result = Worlds.run(RunOptions.of(0).racing(RaceRules.NOTICE), _ -> {
                var shared = new WithRaceDetection();
                var done = new AtomicMarkableReference<>("", false);
                new Thread(() -> {
                    shared.value = 1;
                    done.set("", true);
                }).start();
                Thread.sleep(60_000);
                assertThat(!handsOver || done.isMarked()).isTrue();
                assertThat(shared.value).isOne();
            });
            assertThat(result.failure()).isEmpty();
            return result.races().size();
        }
    }
}
