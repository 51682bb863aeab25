package dev.detsim.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleOnJava17Test {
    @Test
    void theManualsExampleCompiles(@TempDir Path classes) {
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none",
                "-d", classes.toString(), "src/test/java/dev/detsim/systems/KafkaClusterTest.java"));
    }
}
