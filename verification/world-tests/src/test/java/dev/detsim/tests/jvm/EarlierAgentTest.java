package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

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

/** The JVM that creates the agent's cache must not pass its own identity hashes on to the JVMs that use the cache. */
class EarlierAgentTest {
    /** Runs before detsim's agent, and hashes a class that has no hash in the JDK's archive. */
    public static final class Hasher {
        private Hasher() {
        }

        public static void premain(String options) {
            System.setProperty("hash", Integer.toString(byte[].class.hashCode()));
        }
    }

    @Tag("slow")
    @Test
    void aHashFromBeforeTheAgentDoesNotEnterTheCache(@TempDir Path directory) throws Exception {
        List<String> agent = AnotherJvm.agent().map(option -> option + "=cache=" + directory).toList();
        run(Stream.concat(Stream.of("-javaagent:" + hasherJar(directory)), agent.stream()).toList());
        assertThat(run(agent)).isEqualTo(run(AnotherJvm.agent().toList()));
    }

    private static List<String> run(List<String> options) throws Exception {
        return AnotherJvm.run(options, ArchivedProgram.class, List.of()).succeeded();
    }

    /** The jar needs only a manifest, because the agent's class is on the class path. */
    private static Path hasherJar(Path directory) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", Hasher.class.getName());
        Path jar = directory.resolve("hasher.jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        return jar;
    }
}
