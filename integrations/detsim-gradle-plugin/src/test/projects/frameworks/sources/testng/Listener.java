import org.testng.IHookCallBack;
import org.testng.IHookable;
import org.testng.ITestResult;

public class Listener implements IHookable {
    @Override
    public void run(IHookCallBack test, ITestResult result) {
        System.setProperty("listener", ", and the listener has run");
        test.runTestMethod(result);
    }
}
