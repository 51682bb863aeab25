package dev.detsim.kafka.example;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleOnJava17Test {
    @Test
    void theManualsExampleCompiles(@TempDir Path classes) {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-d",
                classes.toString(), "src/test/java/dev/detsim/kafka/example/DeliveryTest.java")).isZero();
    }
}
