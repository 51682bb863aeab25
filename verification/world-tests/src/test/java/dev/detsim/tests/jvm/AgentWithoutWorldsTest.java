package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM with the agent that simulates nothing behaves and prints as one without. */
class AgentWithoutWorldsTest {
    /** It waits if it is not told otherwise, for detsim is not on the class path. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", "=statics=off", "=statics=on"})
    void aProgramPrintsTheSame(String options) throws Exception {
        String without = output(List.of());
        String with = output(List.of(AnotherJvm.detsimAgent() + options));
        assertThat(without).contains("pool pool-1-thread-1", "virtual 200 true", "echo hello", "file content 7",
                "time true true true", "Exception in thread \"failing\"");
        assertThat(with).isEqualTo(without);
    }

    private static String output(List<String> options) throws IOException, InterruptedException {
        var classes = Path.of(Sample.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        return String.join("\n",
                AnotherJvm.of(Sample.class).classPath(classes.toString()).options(options).run().succeeded());
    }
}
