package shop;

import static org.testng.Assert.assertEquals;
import static org.testng.Assert.assertTrue;

import org.testng.ITestListener;
import org.testng.ITestResult;
import org.testng.annotations.Parameters;
import org.testng.annotations.Test;

public class Checkout {
    private static int started;

    public static class Counter implements ITestListener {
        @Override
        public void onTestStart(ITestResult result) {
            started++;
        }
    }

    @Test
    @Parameters("currency")
    public void hasItsParameter(String currency) {
        assertEquals(currency, "EUR");
    }

    @Test
    public void hasItsListener() {
        assertTrue(started > 0);
    }

    @Test
    public void fails() {
        assertEquals(1, 2);
    }

    @Test(groups = "slow")
    public void slow() {
    }

    @Test
    public void manual() {
    }
}
