package cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class VersionTest {
    @Test
    void needsItsOwnJUnit() {
        assertEquals("5.9.3", Test.class.getPackage().getImplementationVersion());
    }

    @Test
    void isBroken() {
        assertEquals(3, 1 + 1);
    }

    @Test
    void needsACollection() {
        WeakReference<Object> reference = new WeakReference<>(new Object());
        System.gc();
        assertNull(reference.get());
    }
}
