package dev.detsim.junit.suite;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.testng.IMethodInstance;
import org.testng.IMethodInterceptor;
import org.testng.ITestContext;

/** Orders TestNG's methods as a system property lists them. TestNG creates it by its name, and cannot pass configuration parameters. */
public final class TestNgOrder implements IMethodInterceptor {
    @Override
    public List<IMethodInstance> intercept(List<IMethodInstance> methods, ITestContext context) {
        List<String> listed = System.getProperty(ListedMethodOrder.METHODS, "").lines().toList();
        var sorted = new ArrayList<>(methods); // TestNG changes the result
        sorted.sort(Comparator
                .comparingInt(method -> ListedMethodOrder.position(listed, method.getMethod().getMethodName())));
        return sorted;
    }
}
