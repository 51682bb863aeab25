package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

/** Awaitility looks for deadlocks before it says that it has given up. */
class AwaitilityTest {
    @Test
    void whatWasAwaitedIsSaid() {
        assertThat(Worlds.run(RunOptions.of(1),
                sim -> Awaitility.await("the order is paid").atMost(1, TimeUnit.SECONDS).until(() -> false)).failure())
                .get().isInstanceOf(ConditionTimeoutException.class).extracting(Throwable::getMessage).asString()
                .startsWith("Condition with alias 'the order is paid' didn't complete within 1 seconds");
    }
}
