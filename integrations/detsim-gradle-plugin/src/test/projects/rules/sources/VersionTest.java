import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class VersionTest {
    @Test
    void runsOnTheOldestSupportedJUnit() {
        assertEquals("5.10.5", Test.class.getPackage().getImplementationVersion());
    }
}
