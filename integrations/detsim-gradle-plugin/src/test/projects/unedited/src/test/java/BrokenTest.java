import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class BrokenTest {
    @Test
    void isBroken() {
        assertEquals(3, 1 + 1);
    }
}
