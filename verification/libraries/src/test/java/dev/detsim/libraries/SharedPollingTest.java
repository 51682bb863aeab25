package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.after;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import dev.detsim.Delays;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.mockito.exceptions.verification.MoreThanAllowedActualInvocations;
import org.mockito.verification.After;

/** A loop in a shared library, here Mockito's, polls the clock without any scheduling point. */
class SharedPollingTest {
    @Test
    void theLoopEndsSoonAndRepeats() {
        SimBody body = _ -> {
            int[] checks = {0};
            verify(mock(Runnable.class), new After(300, _ -> checks[0]++)).run();
            assertThat(checks[0]).isBetween(50_000, 70_000);
        };
        var simulator = Simulator.seed(0).delays(Delays.NONE);
        assertThat(simulator.run(body).hash()).isEqualTo(simulator.run(body).hash());
    }

    @Test
    void aCallJustBeforeTheDeadlineIsSeen() {
        assertIsSeenAfter(() -> LockSupport.parkNanos(28_000_000));
    }

    /** The loop must not use up the time in which the other thread works. */
    @Test
    @SuppressWarnings("UnnecessaryAsync") // The accesses take virtual time.
    void aCallAfterAComputationIsSeen() {
        assertIsSeenAfter(() -> {
            LockSupport.parkNanos(1_000_000);
            var sum = new AtomicInteger();
            for (int i = 0; i < 200_000; i++) {
                sum.incrementAndGet();
            }
        });
    }

    @SuppressWarnings("DirectInvocationOnMock") // That call is the bug.
    private static void assertIsSeenAfter(Runnable wait) {
        for (int seed = 0; seed < 4; seed++) {
            var run = Simulator.seed(seed).delays(Delays.NONE).result(_ -> {
                var task = mock(Runnable.class);
                Thread.ofPlatform().start(() -> {
                    wait.run();
                    task.run();
                });
                verify(task, after(30).never()).run();
            });
            assertThat(run.failure()).containsInstanceOf(MoreThanAllowedActualInvocations.class);
        }
    }
}
