package cases;

import static org.testng.Assert.assertTrue;

import org.testng.annotations.Factory;
import org.testng.annotations.Test;

/** The test passes in time only in a simulation. */
public class FactoryCase {
    private final long millis;

    FactoryCase(long millis) {
        this.millis = millis;
    }

    @Factory
    public static Object[] instances() {
        return new Object[] {new FactoryCase(600_000), new FactoryCase(900_000)};
    }

    @Test
    public void sleeps() throws InterruptedException {
        long start = System.currentTimeMillis();
        Thread.sleep(millis);
        assertTrue(System.currentTimeMillis() - start >= millis);
    }
}
