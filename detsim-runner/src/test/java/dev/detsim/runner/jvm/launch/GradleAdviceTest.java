package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.plugin.Knob;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The advice of a report names options in the form that works under Gradle without the plugin. */
class GradleAdviceTest {
    @ParameterizedTest
    @EnumSource(Knob.class)
    void anOptionBecomesItsEnvironmentVariable(Knob option) {
        assertThat(GradleWorker.withVariables("run with -D" + option.key() + "=1"))
                .startsWith("run with " + option.variable() + "=1\nUnder Gradle");
    }

    @Test
    void otherTextStays() {
        assertThat(GradleWorker.withVariables("start the JVM with -Ddetsim.share=a.B"))
                .isEqualTo("start the JVM with -Ddetsim.share=a.B");
    }
}
