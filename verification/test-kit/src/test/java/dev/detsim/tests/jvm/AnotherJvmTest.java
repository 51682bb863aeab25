package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** A launcher that lost a status or an option would let broken code pass in many tests. */
class AnotherJvmTest {
    public static void main(String[] args) throws InterruptedException {
        if (args[0].equals("hang")) {
            new Semaphore(0).acquire();
        }
        System.out.println(System.getProperty("option"));
        System.err.println(System.getenv("VARIABLE"));
        System.exit(Integer.parseInt(args[0]));
    }

    @Test
    void aFailingJvmFailsTheTestWithBothStreams() throws Exception {
        var result = AnotherJvm.of(AnotherJvmTest.class, "3").options("-Doption=one")
                .environment(Map.of("VARIABLE", "two")).run();

        assertThat(result.lines()).endsWith("one", "two");
        assertThatThrownBy(result::succeeded).isInstanceOf(AssertionError.class).hasMessageContainingAll("[3]", "two");
    }

    @Test
    void aHungJvmIsKilledAndFails() throws Exception {
        var result = AnotherJvm.of(AnotherJvmTest.class, "hang").limit(Duration.ZERO).run();

        assertThat(result.status()).isEqualTo(ProcessResult.TIMED_OUT);
        assertThatThrownBy(result::succeeded).isInstanceOf(AssertionError.class);
        assertThat(ProcessHandle.current().children()).isEmpty();
    }

    @Test
    void aChosenCompilerOrCollectorReplacesTheDefault() {
        assertThat(AnotherJvm.of(AnotherJvmTest.class).options("-Xint").command()).contains("-XX:+UseSerialGC")
                .doesNotContain("-XX:TieredStopAtLevel=1");
        assertThat(AnotherJvm.of(AnotherJvmTest.class).options("-XX:+UseZGC").command())
                .contains("-XX:TieredStopAtLevel=1").doesNotContain("-XX:+UseSerialGC");
        assertThat(AnotherJvm.of(AnotherJvmTest.class).untuned().command()).noneMatch(word -> word.startsWith("-XX"));
    }
}
