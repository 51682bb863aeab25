package cases;

import static org.testng.Assert.assertEquals;
import static org.testng.Assert.assertTrue;

import org.testng.SkipException;
import org.testng.annotations.BeforeClass;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Test;

/** Is quick only in a simulation, where half an hour takes no time. */
public class FeaturesTest {
    private int step;

    @BeforeClass
    public void setUp() {
        step = 1;
    }

    @DataProvider
    public Object[][] squares() {
        return new Object[][] {{2, 4}, {3, 9}};
    }

    @Test(dataProvider = "squares")
    public void multiplies(int number, int square) {
        assertEquals(number * number, square);
    }

    @Test
    public void opens() throws InterruptedException {
        Thread.sleep(1_800_000);
        assertEquals(step++, 1);
    }

    @Test(dependsOnMethods = "opens", timeOut = 5_000)
    public void closes() {
        assertEquals(step, 2);
    }

    @Test(expectedExceptions = NumberFormatException.class)
    public void rejectsLetters() {
        assertEquals(Integer.parseInt("x"), 0);
    }

    @Test(invocationCount = 4, threadPoolSize = 2)
    public void runsInParallel() throws InterruptedException {
        Thread.sleep(10);
        assertTrue(step > 0);
    }

    @Test
    public void isSkipped() {
        throw new SkipException("not today");
    }
}
