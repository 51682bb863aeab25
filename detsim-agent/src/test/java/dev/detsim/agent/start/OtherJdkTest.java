package dev.detsim.agent.start;

import static dev.detsim.agent.start.AgentJvms.assertEnds;

import dev.detsim.agent.JdkVersion;
import dev.detsim.agent.audit.Planted;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JDK that detsim does not know, played by this one and an agent with other expectations. */
@Tag("slow")
class OtherJdkTest {
    private static final String HOME = System.getProperty("java.home");
    private static final Map<String, UnaryOperator<byte[]>> OTHER_MEMBERS = Map.of(
            "hooks/java/lang/DetsimStop.class", hook -> Planted.replace(hook, "eetop", "eetoq"),
            "hooks/java/lang/DetsimRealSockets.class", hook -> Planted.replace(hook, "receive0", "receive1"));
    private static final String LIST = """
            These members are missing or have no bytecode:
              DetsimRealSockets: sun/nio/ch/DatagramChannelImpl.receive1(Ljava/io/FileDescriptor;JIJZ)I
              DetsimStop: java/lang/Thread.eetoq
            """;

    @TempDir
    Path temporary;

    @Test
    void aNewerJdkIsRefusedWithAllThatItLacks() throws Exception {
        assertEnds(start("dev/detsim/agent/JdkVersion.class", JdkVersion.RANGE, "[24,25)"), 1,
                "detsim: detsim needs JDK 24, this is JDK [" + Runtime.version().feature() + "] in [" + HOME
                        + "]. Run the tests with JDK 24 (JAVA_HOME,"
                        + " or the toolchain of the build); the code under test may be compiled for an older release.\n"
                        + LIST);
    }

    @Test
    void theFirstStepThatFailsIsNotAllThatIsTold() throws Exception {
        assertEnds(start("dev/detsim/agent/start/JavaBase.class", "SALT32L", "SALT64L"), 1,
                "detsim: this version of detsim does not support the JDK [" + System.getProperty("java.vm.version")
                        + "] in [" + HOME + "]. " + LIST
                        + "  (startup failed with: java.lang.NoSuchFieldException: SALT64L)\n"
                        + "Run with another JDK build in " + JdkVersion.RANGE
                        + ", such as Eclipse Temurin, or update detsim.\n");
    }

    private ProcessResult start(String entry, String right, String wrong) throws IOException, InterruptedException {
        Path jar = temporary.resolve("other.jar");
        try (JarFile own = new JarFile(AgentJvms.JAR.toFile());
                OutputStream file = Files.newOutputStream(jar);
                JarOutputStream other = new JarOutputStream(file)) {
            for (JarEntry each : (Iterable<JarEntry>) own.stream()::iterator) {
                byte[] content = own.getInputStream(each).readAllBytes();
                other.putNextEntry(new JarEntry(each.getName()));
                other.write(each.getName().equals(entry) ? Planted.replace(content, right, wrong)
                        : OTHER_MEMBERS.getOrDefault(each.getName(), UnaryOperator.identity()).apply(content));
                other.closeEntry();
            }
        }
        return AgentJvms.plainJvm(Hello.class).options("-javaagent:" + jar + "=statics=off,cache=" + temporary).run();
    }
}
