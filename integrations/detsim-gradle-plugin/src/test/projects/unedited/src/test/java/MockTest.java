import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

class MockTest {
    @Test
    void makesAMock() {
        Runnable task = Mockito.mock(Runnable.class);
        task.run();
        Mockito.verify(task).run();
    }

    @Test
    void readsAGeneratedFile() throws Exception {
        assertEquals("generated", Files.readString(Path.of("build/fixture.txt")));
    }
}
