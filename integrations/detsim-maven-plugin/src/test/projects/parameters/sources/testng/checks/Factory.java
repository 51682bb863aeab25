package checks;

import java.lang.reflect.Constructor;
import org.testng.ITestObjectFactory;

public class Factory implements ITestObjectFactory {
    @Override
    public <T> T newInstance(Constructor<T> constructor, Object... arguments) {
        System.setProperty("color", "factory");
        return ITestObjectFactory.super.newInstance(constructor, arguments);
    }
}
