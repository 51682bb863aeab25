import static org.junit.Assert.assertEquals;

import junit.runner.Version;
import org.junit.Test;

public class VersionTest {
    @Test
    public void needsItsOwnJUnit() {
        assertEquals("4.11", Version.id());
    }

    @Test
    public void needsNothing() {
        assertEquals(2, 1 + 1);
    }
}
