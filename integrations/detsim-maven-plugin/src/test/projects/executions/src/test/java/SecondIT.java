import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The real program makes it run without simulation. */
class SecondIT {
    @Test
    void fails() throws Exception {
        assertEquals(0, new ProcessBuilder("false").start().waitFor());
    }
}
