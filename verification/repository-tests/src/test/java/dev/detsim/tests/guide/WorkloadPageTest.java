package dev.detsim.tests.guide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole test on the page about workloads. */
@Tag("slow")
class WorkloadPageTest {
    @TempDir
    Path directory;

    private static String firstBlock() {
        return Pattern.compile("(?s)```java\n(import .*?)```").matcher(Repository.text("docs/guides/workloads.md"))
                .results().findFirst().orElseThrow().group(1);
    }

    private void compileForJava17(String source) throws IOException {
        var file = Files.writeString(directory.resolve("OrderServiceTest.java"), source);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-cp",
                System.getProperty("java.class.path"), file.toString())).isZero();
    }

    @Test
    void itCompilesForJava17AndFailsWithoutItsFsync() throws Exception {
        compileForJava17(firstBlock().replaceFirst(".*// remove this line.*", ""));
        try (var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            var constructor = loader.loadClass("OrderServiceTest").getDeclaredConstructor();
            var test = constructor.getDeclaringClass().getDeclaredMethod("keepsEveryAcceptedOrder", Sim.class);
            AccessibleObject.setAccessible(new AccessibleObject[] {constructor, test}, true);

            var failure = LongStream.range(0, 20)
                    .mapToObj(seed -> Simulator.seed(seed).result(sim -> test.invoke(constructor.newInstance(), sim)))
                    .flatMap(run -> run.failure().stream()).findFirst();

            assertThat(failure.orElseThrow()).rootCause().hasMessageStartingWith("lost: ");
        }
    }
}
