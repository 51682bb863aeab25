package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.secret.Secrets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

/** Tests the text of a failure on Gradle's console. */
class GradleFailureTest {
    @BeforeEach
    void learnSecret() {
        Secrets.learn("DB_PASSWORD", "inventory");
    }

    @AfterEach
    void forgetSecret() {
        Secrets.forget();
    }

    @Test
    void aFailureOfThisJvmIsMasked() {
        assertThat(GradleWorker.textOf(new AssertionError("rejected inventory"))).endsWith("rejected ***");
        assertThat(GradleWorker.textOf(new AssertionFailedError("rejected inventory"))).endsWith("rejected ***");
        assertThat(GradleWorker.textOf(new IllegalStateException("rejected inventory"))).isEqualTo("rejected ***");
    }

    @Test
    void aRelayedFailureIsMaskedByItsOwnJvmAndKeepsItsCommand() {
        String command = Secrets.composed("gradle :inventory:test");
        var relayed = RelayedThrowable.of(new AssertionError("rejected inventory\n" + command));
        Secrets.forget();
        learnSecret(); // The receiving JVM does not know the command.
        assertThat(GradleWorker.textOf(relayed.toThrowable())).endsWith("rejected ***\n" + command);
    }
}
