package cases;

import static org.testng.Assert.assertEquals;

import java.io.IOException;
import org.testng.annotations.Test;

public class ProcessTest {
    @Test
    public void startsAJvm() throws IOException, InterruptedException {
        assertEquals(new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-version").start().waitFor(),
                0);
    }
}
