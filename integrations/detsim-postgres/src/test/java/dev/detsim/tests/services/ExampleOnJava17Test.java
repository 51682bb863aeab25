package dev.detsim.tests.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExampleOnJava17Test {
    @Test
    void theManualsExamplesCompile(@TempDir Path classes) {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-d",
                classes.toString(), "src/test/java/dev/detsim/tests/services/SchemaTest.java",
                "src/test/java/dev/detsim/tests/services/RestartTest.java")).isZero();
    }
}
