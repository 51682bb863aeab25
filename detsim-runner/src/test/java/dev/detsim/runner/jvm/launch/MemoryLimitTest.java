package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MemoryLimitTest {
    @Test
    void aSmallTestFitsIntoHalfAGigabyte() {
        assertThat(MemoryLimit.warning(512, 60, 1)).isEmpty();
    }

    @Test
    void manyForksGetAWarningWithTheRemedy() {
        assertThat(MemoryLimit.warning(512, 60, 2).orElseThrow()).contains("512 MB of memory", "5 JVMs", "640 MB",
                "detsim.forks");
    }

    @Test
    void theUseOfThisJvmCounts() {
        assertThat(MemoryLimit.warning(1024, 800, 0)).isPresent();
        assertThat(MemoryLimit.warning(2048, 800, 0)).isEmpty();
    }
}
