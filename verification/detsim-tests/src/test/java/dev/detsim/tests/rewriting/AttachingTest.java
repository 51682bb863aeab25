package dev.detsim.tests.rewriting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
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
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var log = directory.resolve("log");
        var builder =
                new ProcessBuilder(java, "-cp", CLASS_PATH, Launch.Attaching.class.getName(), "monitor", "references")
                        .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        builder.environment().put("DETSIM_EXPLAIN", "1s");
        builder.start().waitFor();
        assertThat(Files.readString(log, StandardCharsets.UTF_8)).contains("this JVM was started without -javaagent")
                .contains("lost update of the account", "lost update of the counter")
                .doesNotContain("DOES NOT REPRODUCE")
                .containsPattern("may be missing at calls of synchronized or inherited methods of .*Races\\$Account"
                        + ".*-javaagent");
    }

    /** With {@code races=fail}, the simulation only passes if the race detector sees the monitors of the early class. */
    @Tag("proof")
    @Test
    void fromTheClassLoaderOfALauncher() throws Exception {
        var own = Path.of(Launch.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        assertThat(AnotherJvm.run(List.of("-cp", own, "-Ddetsim.races=fail"), Launch.InOwnLoader.class,
                List.of(CLASS_PATH, "correct")).succeeded()).contains("passed: correct");
    }
}
