package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Who gets a JVM that has served before. */
class SeedProcessPoolTest {
    private final List<String> seen = new ArrayList<>();
    private final Properties system = new Properties();
    private final SeedProcessPool pool = new SeedProcessPool((_, _) -> {
        seen.add("started");
        return new Idle();
    }, system);

    /** It runs nothing. */
    private final class Idle implements SeedProcess {
        @Override
        public RunResult run(Subject subject, RunOptions options) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long cpuNanos() {
            return 0;
        }

        @Override
        public void close() {
            seen.add("closed");
        }
    }

    private void use() {
        pool.start(SeedProcessPoolTest.class, Conditions.SAME).close();
    }

    @Test
    void theNextOneGetsIt() {
        use();
        use();
        assertThat(seen).containsExactly("started");
        pool.close();
        assertThat(seen).containsExactly("started", "closed");
    }

    /** Programs look at all properties: what an ordinary test has set in this JVM would be missing there. */
    @Test
    void nobodyGetsItOnceThePropertiesOfThisJvmHaveChanged() {
        use();
        system.setProperty("set.by.a.test", "yes");
        use();
        use();
        assertThat(seen).containsExactly("started", "closed", "started");
    }
}
