package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** A process is not simulated, so this class runs plainly, with the class loaders that the worlds have used. */
@QuarkusTest
class ProcessTest {
    @Inject
    Stock stock;

    @Test
    void startsAProcess() throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        assertEquals(0, new ProcessBuilder(java, "-version").start().waitFor());
        assertEquals(0, stock.left());
    }
}
