package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the VM keeps for agents belongs to a thread, wherever that runs, and goes with it. */
@Tag("slow")
class AgentDataTest {
    /** {@code java.lang.instrument} prints a line if it does not find what it has just left for a thread. */
    @Test
    void itIsFoundAgainAndFreed() throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), AnotherJvm.own("-Ddetsim.share")).toList();
        assertThat(AnotherJvm.run(options, AgentData.class, List.of()).succeeded()).containsExactly("kept: 0");
    }

    /** A lock that the VM cannot get at once must not make it look elsewhere for what it has left. */
    @Test
    void itIsFoundAfterALockWasWaitedFor(@TempDir Path folder) throws Exception {
        Stream<String> agents = Stream.concat(AnotherJvm.agent(), Stream.of("-javaagent:" + jar(folder)));
        List<String> options = Stream.concat(agents, AnotherJvm.own("-Ddetsim.share")).toList();
        assertThat(AnotherJvm.run(options, ContendedTransformer.class, List.of()).succeeded())
                .containsExactly("asked: 2");
    }

    private static Path jar(Path folder) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ContendedTransformer.class.getName());
        Path jar = folder.resolve("agent.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }
}
