package cases;

import static org.testng.Assert.assertFalse;
import static org.testng.Assert.assertTrue;

import org.testng.annotations.Test;

/** All methods share one instance. The name keeps Surefire from selecting the class by default. */
public class PollutedCase {
    private boolean isOpen;

    @Test
    public void isClosed() {
        assertFalse(isOpen);
    }

    @Test
    public void opens() {
        isOpen = true;
        assertTrue(isOpen);
    }
}
