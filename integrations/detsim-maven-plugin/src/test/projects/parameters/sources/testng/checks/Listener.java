package checks;

import org.testng.ITestListener;
import org.testng.ITestResult;

public class Listener implements ITestListener {
    @Override
    public void onTestStart(ITestResult test) {
        System.setProperty("color", "listener");
    }
}
