package dev.detsim.tests.engines;

import org.testng.IInvokedMethod;
import org.testng.IInvokedMethodListener;
import org.testng.ITestResult;
import org.testng.annotations.AfterSuite;
import org.testng.annotations.BeforeSuite;
import org.testng.annotations.DataProvider;
import org.testng.annotations.Listeners;
import org.testng.annotations.Test;

/** Samples for TestNG. */
public final class TestNgSamples {
    private TestNgSamples() {
    }

    public static class Features {
        @Test
        public void passes() {
            Samples.pass();
        }

        @DataProvider
        public Object[][] numbers() {
            return new Object[][] {{1}, {2}};
        }

        @Test(dataProvider = "numbers")
        public void isOdd(int number) {
            if (number % 2 == 0) {
                throw new AssertionError("even");
            }
        }
    }

    public static class Seat {
        @Test
        public void isSoldOnce() throws InterruptedException {
            Samples.sellOneSeat();
        }
    }

    public static class Leak {
        @Test
        public void leaks() {
            Samples.leak(1);
        }

        @AfterSuite
        public void checkLeaks() {
            Samples.checkLeaks();
        }
    }

    public static class OtherLeak {
        @Test
        public void leaks() {
            Samples.leak(1);
        }
    }

    public static class BigLeak extends Leak {
        @Test
        public void leaksMore() {
            Samples.leak(1);
        }
    }

    /** Fails the test that has leaked. TestNG applies a listener to all classes. */
    public static class LeakListener implements IInvokedMethodListener {
        @Override
        public void afterInvocation(IInvokedMethod method, ITestResult result) {
            try {
                Samples.checkLeaks();
            } catch (AssertionError leaked) {
                result.setStatus(ITestResult.FAILURE);
                result.setThrowable(leaked);
            }
        }
    }

    @Listeners(LeakListener.class)
    public static class DeclaresListener {
        @Test
        public void passes() {
            Samples.pass();
        }
    }

    public static class NeedsListener {
        @Test
        public void leaks() {
            Samples.leak(2);
        }
    }

    public static class WithProcess {
        @Test
        public void runsAProcess() throws Exception {
            Samples.runProcess(true);
        }
    }

    public static class FailingSetUp {
        @BeforeSuite
        public void startServer() throws Exception {
            Samples.runProcess(false);
        }

        @Test
        public void passes() {
        }
    }
}
