package dev.detsim.tests.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.SeedProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedJvmsTest {
    private final List<FakeJvm> started = new ArrayList<>();
    private final SharedJvms jvms = new SharedJvms((_, _) -> {
        started.add(new FakeJvm());
        return started.getLast();
    });

    /** Each of its runs throws. */
    private static final class FakeJvm implements SeedProcess {
        long cpuNanos = 5;
        boolean isClosed;

        @Override
        public RunResult run(Subject subject, RunOptions options) {
            throw new IllegalStateException("interrupted");
        }

        @Override
        public long cpuNanos() {
            return cpuNanos;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }

    private record Idle(Class<?> type) implements Subject {
        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            return _ -> {};
        }
    }

    private SeedProcess start(Conditions conditions) {
        return jvms.start(getClass(), conditions);
    }

    @Test
    void aClosedJvmServesTheNextUserWhoPaysOnlyForItsOwnRuns() {
        start(Conditions.SAME).close();
        var second = start(Conditions.SAME);
        started.getFirst().cpuNanos += 2;

        assertThat(started).singleElement().matches(jvm -> !jvm.isClosed);
        assertThat(second.cpuNanos()).isEqualTo(2);
    }

    @Test
    void aJvmHasOneUserAtATime() {
        var first = start(Conditions.SAME);
        first.close();
        first.close();
        start(Conditions.SAME);
        start(Conditions.SAME);

        assertThat(started).hasSize(2);
    }

    @Test
    void otherConditionsOrSystemPropertiesNeedAnotherJvm() {
        start(Conditions.SAME).close();
        start(Conditions.SEES_RACES).close();
        System.setProperty("sharing.edited", "true");
        try {
            start(Conditions.SAME).close();
        } finally {
            System.clearProperty("sharing.edited");
        }

        assertThat(started).hasSize(3);
    }

    @Test
    void aJvmWhoseRunHasNotFinishedIsEnded() {
        try (var jvm = start(Conditions.SAME)) {
            assertThatThrownBy(() -> jvm.run(new Idle(getClass()), RunOptions.of(0))).hasMessage("interrupted");
        }
        start(Conditions.SAME);

        assertThat(started).map(jvm -> jvm.isClosed).containsExactly(true, false);
    }
}
