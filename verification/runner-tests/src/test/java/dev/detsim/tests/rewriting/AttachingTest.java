package dev.detsim.tests.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulations find races in a JVM that was started without the agent, also in classes that were loaded before it. */
@Tag("slow")
class AttachingTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** The JVM gets no option at all, so settings come from the environment. */
    @Test
    void withoutAnyOption(@TempDir Path directory) throws Exception {
        var builder = AnotherJvm.of(Launch.Attaching.class, "monitor", "references").untuned().builder()
                .directory(directory.toFile());
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put("DETSIM_EXPLAIN", "1s");
        assertThat(ProcessResult.of(builder).output()).contains("this JVM was started without -javaagent")
                .contains("lost update of the account", "lost update of the counter")
                .doesNotContain("DOES NOT REPRODUCE")
                .containsPattern("may be missing at calls of synchronized or inherited methods of .*Races\\$Account"
                        + ".*-javaagent");
    }

    /** With {@code races=fail}, the simulation only passes if the race detector sees the monitors of the early class. */
    @Test
    void fromTheClassLoaderOfALauncher() throws Exception {
        var own = Path.of(Launch.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        assertThat(AnotherJvm.run(List.of("-cp", own, "-Ddetsim.races=fail"), Launch.InOwnLoader.class,
                List.of(CLASS_PATH, "correct")).succeeded()).contains("passed: correct");
    }
}
